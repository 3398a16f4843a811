assay: 1
files: cases.json
cases: "[].tests[]"
name: name
input: [text, base]
expected: [value]
rejected: error
rejection-codes: [65]
ignore: [value spelling]
