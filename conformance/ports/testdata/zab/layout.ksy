meta:
  id: zab
  endian: le
seq:
  - id: magic
    contents: DSEZAB01
    -assay-culprit: The magic must be DSEZAB01, not DSEZAB1 or DSEZAB02.
  - id: node_count
    type: u4
    -assay-culprit: node_count is a u32 that equals --nodes. Check its width, and how the flag is parsed.
  - id: nodes
    type: nodes
    repeat: expr
    repeat-expr: node_count
types:
  nodes_last_zxid:
    seq:
      - id: epoch
        type: u4
        -assay-culprit: Check the epoch that propose() uses, the encoding, and that last_zxid comes from the last transaction.
      - id: counter
        type: u4
        -assay-culprit: A new leader must reset its counter to 0, so that the first proposal of an epoch has counter 1. Also check the epoch that propose() uses, the encoding, and that last_zxid comes from the last transaction.
  nodes_last_committed:
    seq:
      - id: epoch
        type: u4
        -assay-culprit: After propose() and each Ack, try_commit must commit what nodes/2 + 1 nodes have, counting the leader. Followers commit on Commit or Heartbeat. Check the quorum, and that Ack and Commit are sent, delivered and applied.
      - id: counter
        type: u4
        -assay-culprit: After propose() and each Ack, try_commit must commit what nodes/2 + 1 nodes have, counting the leader. Followers commit on Commit or Heartbeat. Check the quorum, and that Ack and Commit are sent, delivered and applied.
  nodes_history_zxid:
    seq:
      - id: epoch
        type: u4
        -assay-culprit: A zxid is the leader's epoch, then a counter without gaps. A new leader must reset its counter to 0, so that the first proposal of an epoch has counter 1. Check how the schedule and propose() build the entry, and whether a proposal was lost, repeated or reordered. A history lists transactions in the order proposed. Check that the queue and each link keep that order, and that broadcasts go to peers in ascending id order.
      - id: counter
        type: u4
        -assay-culprit: A zxid is the leader's epoch, then a counter without gaps. A new leader must reset its counter to 0, so that the first proposal of an epoch has counter 1. Check how the schedule and propose() build the entry, and whether a proposal was lost, repeated or reordered. A history lists transactions in the order proposed. Check that the queue and each link keep that order, and that broadcasts go to peers in ascending id order.
  nodes_history:
    seq:
      - id: zxid
        type: nodes_history_zxid
      - id: payload_len
        type: u4
        -assay-culprit: The payloads are zab-0, zab-1 and so on, and payload_len counts their bytes, without a NUL. Check how the schedule and propose() build the entry, and whether a proposal was lost, repeated or reordered. A history lists transactions in the order proposed. Check that the queue and each link keep that order, and that broadcasts go to peers in ascending id order.
      - id: payload
        type: str
        size: payload_len
        encoding: ASCII
        doc: 'ASCII: the client command, zab-0, zab-1, …'
        -assay-culprit: The payloads are zab-0, zab-1 and so on, and payload_len counts their bytes, without a NUL. Check how the schedule and propose() build the entry, and whether a proposal was lost, repeated or reordered. A history lists transactions in the order proposed. Check that the queue and each link keep that order, and that broadcasts go to peers in ascending id order.
  nodes:
    seq:
      - id: id
        type: u4
        doc: nodes are in ascending id order
        -assay-culprit: Nodes are written in ascending id order, from 0. Check for an unsorted map, or an earlier field that is missing, extra or the wrong size.
      - id: role
        type: u1
        enum: nodes_role
        doc: Looking = 0, Following = 1, Leading = 2
        -assay-culprit: 'Check the enum values: Looking = 0, Following = 1, Leading = 2. If they match, check the election.'
      - id: current_epoch
        type: u4
        -assay-culprit: become_leader must add 1 to the highest epoch that it knows, current_epoch included, and accept the result, as followers do on NewEpoch. check_discovery and NewLeader then set current_epoch. Check this discovery handshake, message delivery, and whether an election or timer never starts the handshake, or repeats it.
      - id: accepted_epoch
        type: u4
        -assay-culprit: become_leader must add 1 to the highest epoch that it knows, current_epoch included, and accept the result, as followers do on NewEpoch. check_discovery and NewLeader then set current_epoch. Check this discovery handshake, message delivery, and whether an election or timer never starts the handshake, or repeats it.
      - id: last_zxid
        type: nodes_last_zxid
      - id: last_committed
        type: nodes_last_committed
      - id: history_len
        type: u4
        -assay-culprit: The history has too few or too many entries. Propose must drop an out-of-order zxid, and NewLeader must replace the history with the leader's. Check those, propose(), the schedule and queue of proposals, and message delivery.
      - id: history
        type: nodes_history
        repeat: expr
        repeat-expr: history_len
enums:
  nodes_role:
    '0': looking
    '1': following
    '2': leading
