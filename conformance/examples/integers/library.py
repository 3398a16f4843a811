def parse(text, base):
    return int(text, base)
