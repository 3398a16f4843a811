// A port of depot.rs with five bugs. The recorded cases miss them, but random flags find them:
//   g++ -O2 -o /tmp/depot-cpp depot.cpp
//   assay exam --lab . --program /tmp/depot-cpp
//   assay random --lab . --reference /tmp/depot-rust --program /tmp/depot-cpp
#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <string>
#include <unordered_map>
#include <vector>

struct Crate {
  int weight;
  uint8_t id;
};

static void varint(uint64_t value) {
  for (; value > 127; value >>= 7) std::putchar(static_cast<int>(value & 127) | 128);
  std::putchar(static_cast<int>(value));
}

static void int64(int64_t value) {
  for (int shift = 0; shift < 64; shift += 8) std::putchar(static_cast<int>(value >> shift & 255));
}

/// Bug: counts characters instead of bytes, by skipping UTF-8 continuation bytes (10xxxxxx).
static size_t length(const std::string& text) {
  return std::count_if(text.begin(), text.end(), [](char byte) { return (byte & 0xc0) != 0x80; });
}

int main(int argc, char** argv) {
  std::map<std::string, std::string> flags;
  for (int i = 1; i + 1 < argc; i += 2) flags[argv[i]] = argv[i + 1];
  const auto number = [&](const char* name, int64_t usual) {
    return flags.count(name) ? std::atoll(flags[name].c_str()) : usual;
  };
  const int64_t crates = number("--crates", 1), owners = number("--owners", 1);
  // Bug: large prices overflow 32 bits.
  const uint32_t price = static_cast<uint32_t>(number("--price", 1));
  uint32_t random = static_cast<uint32_t>(number("--seed", 0)), sum = 0;

  std::vector<Crate> stored;
  // Bug: an unordered_map doesn't iterate in key order.
  std::unordered_map<std::string, uint64_t> owned;
  for (int64_t id = 0; id < crates; id++) {
    random = random * 1664525u + 1013904223u;
    const int weight = static_cast<int>((random >> 16) % 40 + 1);
    sum += static_cast<uint32_t>(weight) * price;
    stored.push_back({weight, static_cast<uint8_t>(id)});
    owned["owner-" + std::to_string((random >> 20) % owners)]++;
  }
  const int64_t balance = static_cast<int32_t>(sum);
  // Bug: std::sort isn't stable, so it may reorder crates of the same weight.
  std::sort(stored.begin(), stored.end(),
            [](const Crate& one, const Crate& other) { return one.weight < other.weight; });

  std::fputs("DEP1", stdout);
  const std::string label = flags["--label"];
  varint(length(label));
  std::fputs(label.c_str(), stdout);
  int64(balance);
  // Bug: C++ division rounds towards zero, but depot.rs rounds down.
  int64(balance / std::max<int64_t>(crates, 1));
  std::putchar(static_cast<int>(owned.size()));
  for (const auto& [name, count] : owned) {
    std::putchar(static_cast<int>(name.size()));
    std::fputs(name.c_str(), stdout);
    varint(count);
  }
  std::putchar(static_cast<int>(crates));
  for (const Crate& crate : stored) std::putchar(crate.id);
}
