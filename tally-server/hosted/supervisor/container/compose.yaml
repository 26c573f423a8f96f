# A Kalpis server (docs/run/container.md).
name: kalpis
services:
  kalpis:
    build:
      context: ../../../..
      dockerfile: tally-server/hosted/supervisor/container/Containerfile
    restart: unless-stopped
    stop_grace_period: 1m
    # Partners' nodes need their own ports, and request limits need the clients' real addresses.
    network_mode: host
    security_opt:
      - no-new-privileges:true
    pids_limit: 16384
    ulimits:
      core: 0
      memlock: 8388608
      nofile: 8192
    volumes:
      - data:/var/lib/kalpis-server
      - certificates:/var/lib/caddy
      - /etc/kalpis:/etc/kalpis:ro
      # The host's memory outlives a restart, which then needs no answer from the operator.
      - /run/kalpis-handover:/run/kalpis-handover
volumes:
  data:
  certificates:
