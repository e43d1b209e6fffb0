// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/guest/folders.h"

#include <cstdlib>
#include <filesystem>
#include <set>
#include <string_view>
#include <system_error>
#include <utility>

#include "sim/guest/calls/file_times.h"

namespace faultline::scenarios {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kTmp = "/tmp/";

// Splits a command at blanks outside quotes, and at the punctuation of options and of the shell.
std::vector<std::string> parts_of_command(const std::string& command) {
  std::vector<std::string> parts(1);
  char quote = 0;
  for (const char c : command) {
    if (quote == 0 ? c == '"' || c == '\'' : c == quote)
      quote = quote == 0 ? c : '\0';
    else if (std::string_view(quote == 0 ? "=:,<>|;&() \t\n" : "=:,'\"").contains(c))
      parts.emplace_back();
    else
      parts.back() += c;
  }
  return parts;
}

// Returns the absolute paths in a command. The target of `cd` does not count, nor do the working
// directory and those above it, which PYTHONPATH names for their code.
std::vector<std::string> outputs_of(const std::string& command) {
  std::error_code error;
  const std::string work = fs::current_path(error);
  std::vector<std::string> outputs;
  std::string before;
  for (std::string& part : parts_of_command(command)) {
    if (part.starts_with('-')) part.erase(0, 2);  // -o/path
    if (part.empty() || std::exchange(before, part) == "cd" || !part.starts_with('/')) continue;
    std::string path = fs::weakly_canonical(part, error);
    if (path.ends_with('/')) path.pop_back();
    if (!guest::is_within(work, path)) outputs.push_back(std::move(path));
  }
  return outputs;
}

}  // namespace

Folders::Folders(const std::string& commands) : outputs_(outputs_of(commands)) {}

Folders::~Folders() = default;

Result<Folders::Own> Folders::of(const std::string& client) {
  std::error_code error;
  if (root_.path().empty()) {
    TRY_ASSIGN(root_, TemporaryFolder::create());
    root_.delete_if_killed();
    overlay_.emplace(root_.path(), outputs_);
    made_at_ = guest::FileTimes::real_time_of(root_.path());
  }
  const Own own{.temporary = root_.path() + "/" + client,
                .work = root_.path() + "/" + client + "/work"};
  if (!fs::create_directories(own.work, error)) {
    if (error) return fail(ErrorCode::kIo, "cannot create " + own.work + ": " + error.message());
    return own;
  }
  for (const fs::directory_entry& entry : fs::directory_iterator(fs::current_path(error), error))
    fs::create_symlink(entry.path(), fs::path(own.work) / entry.path().filename(), error);
  return own;
}

std::string Folders::beside(const std::string& name) const {
  std::error_code ignored;
  std::string path = root_.path() + "/" + name;
  fs::create_directories(path, ignored);
  return path;
}

std::vector<std::string> shown_in_tmp(const std::string& command, const std::string& path) {
  std::error_code ignored;
  const std::string text = command + ":" + path + ":" + fs::current_path(ignored).string() + "/";
  std::set<std::string> shown;
  for (size_t at = text.find(kTmp); at != text.npos; at = text.find(kTmp, at + 1)) {
    const size_t end = text.find_first_of("/: '\"=", at + kTmp.size());
    const std::string folder = text.substr(at, end == text.npos ? end : end - at);
    if (fs::exists(folder, ignored)) shown.insert(folder);
  }
  return {shown.begin(), shown.end()};
}

}  // namespace faultline::scenarios
