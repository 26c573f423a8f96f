# Rules for Prometheus: when to call the operator of a node (node.md 3.3).
groups:
  - name: kalpis
    rules:
      - alert: NodeSilent
        expr: time() - node_textfile_mtime_seconds{file=~".*/node.prom"} > 120
        annotations:
          summary: "The node writes no figures: it does not run, or hangs (node.md 4.1)."
      - alert: NoQuorum
        expr: kalpis_connected < kalpis_quorum
        for: 1m
        annotations:
          summary: "Too few nodes are heard: the chain waits (node.md 4.2)."
      - alert: NodeMissing
        expr: kalpis_connected < kalpis_nodes
        for: 5m
        annotations:
          summary: "A node is not heard: call its operator (node.md 4.1)."
      - alert: ChainStalled
        expr: kalpis_lag_seconds > 60
        annotations:
          summary: "Work waits, and nothing becomes final (node.md 4.2)."
      - alert: NodeGuarded
        expr: kalpis_guarded == 1
        for: 5m
        annotations:
          summary: "The node may have forgotten votes, and waits for the others (node.md 4.3)."
      - alert: DiskNearlyFull
        expr: kalpis_disk_free_bytes < 1e9
        annotations:
          summary: "Less than 1 GB is left for the chain: make room."
      - alert: ClockOff
        expr: kalpis_clock_off_seconds > 60
        for: 1m
        annotations:
          summary: "This machine's clock is wrong, and its node votes for nothing (node.md 2.5)."
      - alert: OtherClockOff
        expr: kalpis_clocks_off > 0
        for: 5m
        annotations:
          summary: "A node's clock is wrong; doctor names it: call its operator (node.md 2.5)."
      - alert: Evidence
        expr: kalpis_evidence > 0
        annotations:
          summary: "Another node cheats, or runs twice (node.md 4.6)."
