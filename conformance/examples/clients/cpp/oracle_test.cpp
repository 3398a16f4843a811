// Run with: c++ -std=c++17 oracle_test.cpp -lcurl -o oracle_test && PROGRAM=./zabctl ./oracle_test
// If your program has no --dump, remove that flag: the oracle also accepts the hash that it prints.
#include <curl/curl.h>
#include <err.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdlib>
#include <iostream>
#include <iterator>
#include <regex>
#include <sstream>
#include <vector>

static std::string env(const char* name, const char* fallback) {
  return std::getenv(name) ? std::getenv(name) : fallback;
}

static std::vector<std::string> words_of(const std::string& text) {
  std::istringstream words(text);
  return {std::istream_iterator<std::string>(words), {}};
}

// REPLACE THIS to call your simulation directly. It returns the dump for one scenario's flags.
static std::string dump_of(std::vector<std::string> flags) {
  std::string program = env("PROGRAM", "./zabctl"), dump_flag = "--dump", dump;
  // If PROGRAM isn't a file, it may be "./clusterctl workload".
  auto command = access(program.c_str(), F_OK) == 0 ? std::vector{program} : words_of(program);
  std::vector<char*> argv;
  for (auto& word : command) argv.push_back(word.data());
  for (auto& flag : flags) argv.push_back(flag.data());
  argv.insert(argv.end(), {dump_flag.data(), nullptr});
  int ends[2], status = -1;
  const pid_t child = pipe(ends) == 0 ? fork() : -1;
  if (child == 0 && dup2(ends[1], STDOUT_FILENO) >= 0) execvp(argv[0], argv.data());
  if (child <= 0) err(1, "PROGRAM failed to start: %s", argv[0]);
  close(ends[1]);
  char chunk[4096];
  for (ssize_t size; (size = read(ends[0], chunk, sizeof chunk)) > 0;) dump.append(chunk, size);
  close(ends[0]);
  if (waitpid(child, &status, 0) < 0 || status != 0) errx(1, "PROGRAM failed: %s", argv[0]);
  return dump;
}

static std::string text_of(CURL* curl, const std::string& url) {  // Doesn't follow redirects.
  std::string text;
  curl_easy_setopt(curl, CURLOPT_URL, url.c_str());
  curl_easy_setopt(curl, CURLOPT_WRITEDATA, &text);
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, +[](char* data, size_t, size_t size, void* text) {
    static_cast<std::string*>(text)->append(data, size);
    return size;
  });
  if (const CURLcode error = curl_easy_perform(curl)) errx(1, "%s: %s", url.c_str(), curl_easy_strerror(error));
  long status = 0;
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
  if (status != 200) errx(1, "HTTP %ld\n%s", status, text.c_str());
  return text;
}

int main() {
  const auto suite = env("ORACLE", "http://127.0.0.1:8787") + "/v1/labs/" + env("LAB", "zab") + "/suites/published";
  CURL* curl = curl_easy_init();
  // A proxy can't reach this machine's loopback.
  if (std::regex_search(suite, std::regex(R"(^\w+://(localhost|127\.[\d.]+|\[::1\])[:/])")))
    curl_easy_setopt(curl, CURLOPT_PROXY, "");
  std::istringstream scenarios(text_of(curl, suite + "?format=text"));
  if (scenarios.str().empty()) errx(1, "the oracle listed no scenarios");
  curl_mime* form = curl_mime_init(curl);
  for (std::string line; std::getline(scenarios, line);) {  // flags, size, hash and id, between tabs
    if (line.find('\t') == line.npos) errx(1, "not a scenario: %s", line.c_str());
    const auto dump = dump_of(words_of(line.substr(0, line.find('\t'))));
    curl_mimepart* part = curl_mime_addpart(form);
    curl_mime_name(part, line.substr(line.rfind('\t') + 1).c_str());
    curl_mime_filename(part, "dump.bin");
    curl_mime_data(part, dump.data(), dump.size());
  }
  curl_easy_setopt(curl, CURLOPT_MIMEPOST, form);
  std::cout << text_of(curl, suite + "/verify?format=text");
  curl_easy_cleanup(curl);
  curl_mime_free(form);
}
