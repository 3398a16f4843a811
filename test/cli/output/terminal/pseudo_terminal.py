"""Usage: pseudo_terminal.py TRIGGER COMMAND...

Runs a command on a terminal of 80 by 24, and presses Ctrl-C once it has printed TRIGGER, unless
that is empty. Prints the output, and the exit code (negative for a signal), as JSON.
"""

import fcntl
import json
import os
import pty
import struct
import sys
import termios

trigger, command = sys.argv[1].encode(), sys.argv[2:]
pid, terminal = pty.fork()
if pid == 0:
    fcntl.ioctl(0, termios.TIOCSWINSZ, struct.pack("HHHH", 24, 80, 0, 0))
    os.execvp(command[0], command)

output = b""
try:
    while chunk := os.read(terminal, 65536):
        output += chunk
        if trigger and trigger in output:
            os.write(terminal, b"\x03")
            trigger = b""
except OSError:
    pass  # Linux reports a closed terminal as an error.
code = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
print(json.dumps({"output": output.decode(), "code": code}))
