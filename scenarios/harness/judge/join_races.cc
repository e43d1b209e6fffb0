// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/judge/join_races.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include "broker/base/time.h"
#include "broker/streams/core/answer.h"

namespace faultline::scenarios {
namespace {

// How much later than the stream reader a task may learn about a row.
constexpr int64_t kLaterNs = seconds(2).ns;

// Values are in log order.
using RowsOfKeys = std::map<std::string, std::vector<size_t>, std::less<>>;

class RaceFinder {
 public:
  RaceFinder(const streams::Topology& topology, const streams::Stage& stage,
             const std::vector<SeenLog>& logs)
      : topology_(topology),
        stage_(stage),
        logs_(logs),
        rows_(stage.tables.size()),
        heads_(logs.size()) {
    for (size_t table = 0; table < rows_.size(); ++table)
      for (size_t i = 0; i < logs[table].records.size(); ++i)
        if (const auto& key = logs[table].records[i].key)
          rows_[table][std::string(key->text())].push_back(i);
  }

  std::vector<JoinRace> find() {
    while (const std::optional<size_t> from = earliest()) {
      if (*from >= rows_.size() && logs_[*from].records[heads_[*from]].key) look_at(*from);
      ++heads_[*from];
    }
    return std::move(races_);
  }

 private:
  // Returns the log with the earliest next record, or the first of those with the same time. Tasks
  // process records in this order.
  std::optional<size_t> earliest() const {
    std::optional<size_t> best;
    for (size_t i = 0; i < logs_.size(); ++i) {
      if (heads_[i] == logs_[i].records.size()) continue;
      if (!best || time_at(i) < time_at(*best)) best = i;
    }
    return best;
  }
  int64_t time_at(size_t log) const { return logs_[log].records[heads_[log]].time_ms; }

  // Finds the races between a record and its rows in each table. A row written just before the
  // record may have been missed, and one written just after it may have been found.
  void look_at(size_t from) {
    const streams::Record& record = logs_[from].records[heads_[from]];
    const int64_t seen_ns = logs_[from].seen_ns[heads_[from]];
    for (size_t table = 0; table < rows_.size(); ++table) {
      const auto found = rows_[table].find(record.key->text());
      if (found == rows_[table].end()) continue;
      const std::vector<size_t>& rows = found->second;
      const std::vector<int64_t>& seen = logs_[table].seen_ns;
      const size_t before = count_before(table, rows);
      size_t least = before;
      while (least > 0 && seen[rows[least - 1]] > seen_ns - kLaterNs) --least;
      size_t most = before;
      while (most < rows.size() && seen[rows[most]] < seen_ns + kLaterNs) ++most;
      if (least == most) continue;
      JoinRace race{.usual = result_with(from, table, before), .others = {}};
      for (size_t count = least; count <= most; ++count)
        if (count != before) race.others.push_back(result_with(from, table, count));
      races_.push_back(std::move(race));
    }
  }

  size_t count_before(size_t table, const std::vector<size_t>& rows) const {
    return static_cast<size_t>(std::ranges::lower_bound(rows, heads_[table]) - rows.begin());
  }

  // Returns the results of the record if `count` rows of that table come before it.
  std::vector<streams::Record> result_with(size_t from, size_t table, size_t count) const {
    std::vector<std::vector<streams::Record>> logs(logs_.size());
    const streams::Record& record = logs_[from].records[heads_[from]];
    logs[from] = {record};
    for (size_t other = 0; other < rows_.size(); ++other) {
      const auto found = rows_[other].find(record.key->text());
      if (found == rows_[other].end()) continue;
      const size_t here = other == table ? count : count_before(other, found->second);
      if (here == 0) continue;
      streams::Record row = logs_[other].records[found->second[here - 1]];
      row.time_ms = 0;
      logs[other] = {std::move(row)};
    }
    return streams::answer(topology_, stage_, logs).results;
  }

  const streams::Topology& topology_;
  const streams::Stage& stage_;
  const std::vector<SeenLog>& logs_;
  std::vector<RowsOfKeys> rows_;  // by table
  std::vector<size_t> heads_;
  std::vector<JoinRace> races_;
};

}  // namespace

std::vector<JoinRace> join_races(const streams::Topology& topology, const streams::Stage& stage,
                                 const std::vector<SeenLog>& logs) {
  return RaceFinder(topology, stage, logs).find();
}

}  // namespace faultline::scenarios
