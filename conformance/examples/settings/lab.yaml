assay: 1
input: valid/**/*.conf
expected: valid/**/*.json
rejected: invalid/*.conf
ignore: [member order]
