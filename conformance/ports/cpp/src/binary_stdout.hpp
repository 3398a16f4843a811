// On Windows, stdout starts in text mode, which writes each 0x0a as 0x0d 0x0a.
#pragma once

#ifdef _WIN32
#include <fcntl.h>
#include <io.h>

#include <cstdio>
#endif

namespace cli {

// Call this before writing any output.
inline void use_binary_stdout() {
#ifdef _WIN32
    _setmode(_fileno(stdout), _O_BINARY);
#endif
}

}  // namespace cli
