// No proposal follows heal(), so only heal() can have caught up replicas 3 and 4.

#include "kv_dump.hpp"
#include "sha256.hpp"

#include <iostream>
#include <string>

int main() {
    const std::string expected = "0b1a11b8dde7f5a5ec0fe0be218c0e1f155b89b192a17011ae1cc8a23ac8f9f7";
    int exit_code = 0;
    for (const char* replica : {"0", "1", "2", "3", "4"}) {
        const std::string actual =
            kernel::sha256_hex(kv_dump({"--seed", "7", "--ops", "2000", "--keys", "128", "--scenario",
                                        "partition", "--stop", "heal", "--replica", replica}));
        if (actual == expected) continue;
        std::cout << "replica " << replica << " has the hash " << actual << ", expected " << expected << '\n';
        exit_code = 1;
    }
    return exit_code;
}
