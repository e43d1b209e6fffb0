// SPDX-License-Identifier: Apache-2.0
// RunTls for builds without OpenSSL. Runs that need TLS are refused before it is used (session.cc).
#include "scenarios/harness/programs/run_tls.h"

namespace faultline::scenarios {

struct RunTls::State {};

RunTls::RunTls(const Scenario&, uint64_t, const RunSignals&) {}
RunTls::~RunTls() = default;
bool RunTls::is_there() { return false; }
rpc::Security::Encrypt RunTls::client(Env&) const { return nullptr; }
Network* RunTls::broker(Env&, const std::string&, const std::vector<Endpoint>&) { return nullptr; }

}  // namespace faultline::scenarios
