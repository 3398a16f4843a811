// Needs libcurl and nlohmann/json 3: c++ -std=c++17 oracle_test.cpp -lcurl -o oracle_test
#include <curl/curl.h>

#include <cstdlib>
#include <fstream>
#include <iostream>
#include <iterator>
#include <nlohmann/json.hpp>
#include <string>

static size_t append(char* data, size_t, size_t size, void* text) {
  static_cast<std::string*>(text)->append(data, size);
  return size;
}

static int fail(const std::string& message) {
  std::cerr << message << '\n';
  return EXIT_FAILURE;
}

int main() {
  std::ifstream file("dump.bin", std::ios::binary);  // Or call your simulation.
  if (!file) return fail("can't read dump.bin");
  const std::string dump(std::istreambuf_iterator<char>(file), {});
  const char* given = std::getenv("ORACLE");
  const std::string oracle = given ? given : "http://127.0.0.1:8787";
  const std::string url = oracle + "/v1/labs/zab/verify?scenario=A&fail=0";

  std::string body;
  CURL* curl = curl_easy_init();
  curl_slist* headers = curl_slist_append(nullptr, "Content-Type: application/octet-stream");
  curl_easy_setopt(curl, CURLOPT_URL, url.c_str());
  curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
  // Without the size, libcurl would end the dump at its first NUL.
  curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(dump.size()));
  curl_easy_setopt(curl, CURLOPT_POSTFIELDS, dump.data());
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, append);
  curl_easy_setopt(curl, CURLOPT_WRITEDATA, &body);
  const CURLcode result = curl_easy_perform(curl);
  curl_easy_cleanup(curl);
  curl_slist_free_all(headers);
  if (result != CURLE_OK) return fail(url + ": " + curl_easy_strerror(result));

  const auto reply = nlohmann::json::parse(body, nullptr, false);
  if (!reply.is_object()) return fail(body);
  // An error response has a `detail` field instead of `answer`.
  if (reply.value("verdict", "") != "match") return fail(reply.value("answer", reply.value("detail", body)));
  std::cout << "scenario A passed\n";
}
