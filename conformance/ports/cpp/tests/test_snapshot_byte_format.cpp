// Pins every offset of "Snapshot" in kv.md. No assert(), which release builds leave out.

#include "kv_dump.hpp"

#include <cstdint>
#include <iostream>
#include <string>

static std::string little_endian(int size, std::uint64_t value) {
    std::string bytes;
    for (int i = 0; i < size; ++i) bytes += static_cast<char>(value >> (8 * i));
    return bytes;
}

int main() {
    const auto dump = kv_dump({"--seed", "42", "--ops", "4", "--keys", "16", "--scenario", "default"});
    if (dump.size() != 0x55) {
        std::cout << dump.size() << " bytes, expected 85\n";
        return 1;
    }
    int exit_code = 0;
    const auto pin = [&](std::size_t offset, const char* field, const std::string& expected) {
        if (dump.substr(offset, expected.size()) == expected) return;
        std::cout << field << " at 0x" << std::hex << offset << " is wrong\n";
        exit_code = 1;
    };
    pin(0x00, "magic", "DSEDKV20");
    pin(0x08, "commit_index", little_endian(8, 4));
    pin(0x10, "current_term", little_endian(8, 1));
    pin(0x18, "live_keys", little_endian(4, 3));
    pin(0x1c, "entries[0].key_len", little_endian(4, 3));
    pin(0x20, "entries[0].key", "k12");
    pin(0x23, "entries[0].value_len", little_endian(4, 8));
    pin(0x27, "entries[0].value", little_endian(8, 2334));
    pin(0x2f, "entries[1].key_len", little_endian(4, 3));
    pin(0x33, "entries[1].key", "k13");
    pin(0x36, "entries[1].value_len", little_endian(4, 8));
    pin(0x3a, "entries[1].value", little_endian(8, 9769));
    pin(0x42, "entries[2].key_len", little_endian(4, 3));
    pin(0x46, "entries[2].key", "k15");
    pin(0x49, "entries[2].value_len", little_endian(4, 8));
    pin(0x4d, "entries[2].value", little_endian(8, 310));
    return exit_code;
}
