import json
import sys

import library


def run(request):
    """Returns one case's exit code and output."""
    case = json.loads(request)
    try:
        value = library.parse(case["text"], case["base"])
    except ValueError:  # only the error with which the library rejects an input
        return 65, b""
    return 0, json.dumps({"value": value}).encode()


stdin, stdout = sys.stdin.buffer, sys.stdout.buffer
if "--stream" in sys.argv:
    while size := stdin.readline():
        code, output = run(stdin.read(int(size)))
        stdout.write(b"%d %d\n%s" % (code, len(output), output))
        stdout.flush()
else:
    code, output = run(stdin.read())
    stdout.write(output)
    sys.exit(code)
