meta:
  id: kv
  endian: le
seq:
  - id: magic
    contents: DSEDKV20
    -assay-culprit: 'The magic must be the 8 bytes DSEDKV20, without a NUL: strcpy writes 9 bytes.'
  - id: commit_index
    type: u8
    -assay-culprit: 'If it is above 0: An applied operation isn''t counted (even a Del of an absent key counts), the quorum is miscounted, or entries commit too early or too late. If it is 0: Nothing was committed, or commits aren''t counted. One possible reason is assert(c.propose(...)), which a C++ release build removes.'
  - id: current_term
    type: u8
    doc: always 1
    -assay-culprit: current_term must be 1, as a u64. Also check the width of commit_index.
  - id: live_keys
    type: u4
    -assay-culprit: The keys differ. Compare your first operations in scenario A with the example in kv.md. If they differ, check splitmix64 and the draws; if not, check how Put and Del are applied.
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
        -assay-culprit: A map isn't sorted before it is written (Go).
      - id: key
        type: str
        size: key_len
        encoding: ASCII
        doc: 'ASCII: k0, k1, …, in ascending byte order'
        -assay-culprit: A map isn't sorted before it is written (Go).
      - id: value_len
        type: u4
        doc: always 8
        -assay-culprit: Check how a Put is applied (it must overwrite), the value's byte order and width, and the % 10000.
      - id: value
        type: u8
        doc: 0 .. 9999
        -assay-culprit: Check how a Put is applied (it must overwrite), the value's byte order and width, and the % 10000.
