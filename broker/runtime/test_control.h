// SPDX-License-Identifier: Apache-2.0
// TestControl: the control address of a test cluster, as JSON over HTTP.
//
//   GET /brokers                     the address and the state of each broker
//   POST /brokers/2/kill             also stop, start, restart, pause, resume and cut (off from the
//                                    others); `1,2` and `all` are several brokers
//   POST /heal                       restores the network
//   POST /repair                     also resumes and starts all brokers, and removes all errors
//   GET /topics/orders/0/leader      the broker that leads this partition
//   /errors                          as for a single broker (control.h), on all of them; "broker":
//   2
//                                    chooses one
//   GET /brokers/2/log               the end of its log
//   GET /security                    what clients need for TLS and to log in
//   POST /wait                       answers when a goal is reached (test_wait.h)
#pragma once

#include <string>
#include <vector>

#include "broker/runtime/http_server.h"
#include "broker/runtime/shared_errors.h"
#include "broker/runtime/test_cluster.h"

namespace faultline {

// Returns the list "triggered" of GET /errors.
std::string triggered_as_json(const std::vector<SharedErrors::Triggered>& requests);

class TestControl {
 public:
  // `counts` is the memory that the brokers share.
  TestControl(Env& env, TestCluster& cluster, SharedErrors& counts)
      : env_(env), cluster_(cluster), counts_(counts) {}

  Task<HttpAnswer> serve(HttpRequest request);

 private:
  struct Scripted {
    std::string json;  // as a broker reads it
    TestCluster::Ids ids;
  };

  Task<HttpAnswer> serve_brokers(std::vector<std::string> path);
  Task<HttpAnswer> act(std::string action, TestCluster::Ids ids);
  Task<HttpAnswer> repair();
  Task<HttpAnswer> find_leader(std::string topic, std::string partition);
  Task<HttpAnswer> wait(std::string body);
  Task<HttpAnswer> add_error(std::string body);
  // Sends the errors that concern these brokers to them, after they have started.
  Task<Result<void>> renew_errors(TestCluster::Ids ids);
  // Fails with a sentence if the broker rejects the error.
  Task<Result<void>> send_error(int id, std::string json);
  Task<Result<HttpAnswer>> ask(int id, HttpRequest request);
  HttpAnswer list_errors();
  HttpAnswer list_brokers();
  // Returns none if `text` does not name brokers of the cluster.
  TestCluster::Ids read_ids(const std::string& text) const;
  bool responds(int id) const;

  Env& env_;
  TestCluster& cluster_;
  SharedErrors& counts_;
  std::vector<Scripted> errors_;
};

}  // namespace faultline
