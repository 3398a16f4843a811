assay: 1
files: cases.json
cases: "[].tests[]"
name: name
input: [text, base]
expected: [value]
rejected: error
ignore: [value spelling]
