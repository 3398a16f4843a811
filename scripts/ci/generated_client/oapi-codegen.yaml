package: client
output: client.go
generate:
  models: true
  client: true
output-options:
  # A client for the whole API compiles slowly.
  include-operation-ids: [getExpected_zab, verify_zab]
