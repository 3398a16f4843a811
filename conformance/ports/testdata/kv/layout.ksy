meta:
  id: kv
  endian: le
seq:
  - id: magic
    contents: DSEDKV20
    -assay-culprit: 'The magic must be the 8 bytes DSEDKV20, without a NUL: strcpy writes 9 bytes.'
  - id: commit_index
    type: u8
    -assay-culprit: 'If it is above 0: commit_index must count every committed operation, even a Del of an absent key. Check how many operations the loop proposes (one per iteration, also during the partition), the quorum, and when entries commit. If it is 0: Nothing was committed, or commits aren''t counted. One possible reason is assert(c.propose(...)), which a C++ release build removes.'
  - id: current_term
    type: u8
    doc: always 1
    -assay-culprit: current_term must be 1, as a u64. Also check the width of commit_index.
  - id: live_keys
    type: u4
    -assay-culprit: A key is k followed by r2 % keys, in decimal. Compare your first operations in scenario A with the example in kv.md. If they differ, check splitmix64, the draws and the key; if not, check how Put and Del are stored and applied.
  - id: entries
    type: entries
    repeat: expr
    repeat-expr: live_keys
    -assay-key: key
types:
  entries:
    seq:
      - id: key_len
        type: u4
        -assay-culprit: 'Keys are written in ascending byte order (k10 before k2). If only their order differs, check the sorting: a Go map is unordered. Otherwise check the draws, Put and Del.'
      - id: key
        type: str
        size: key_len
        encoding: ASCII
        doc: 'ASCII: k0, k1, …, in ascending byte order'
        -assay-culprit: 'Keys are written in ascending byte order (k10 before k2). If only their order differs, check the sorting: a Go map is unordered. Otherwise check the draws, Put and Del.'
      - id: value_len
        type: u4
        doc: always 8
        -assay-culprit: A value is r3 % 10000 from the key's last Put, as a little-endian u64. Check the draws, how a Put is stored and applied (it must overwrite), and the value's encoding.
      - id: value
        type: u8
        doc: 0 .. 9999
        -assay-culprit: A value is r3 % 10000 from the key's last Put, as a little-endian u64. Check the draws, how a Put is stored and applied (it must overwrite), and the value's encoding.
