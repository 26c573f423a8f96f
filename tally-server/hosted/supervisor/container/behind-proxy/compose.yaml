# A Kalpis server behind a reverse proxy (docs/run/container.md).
name: kalpis
services:
  kalpis:
    build:
      context: ../../../../..
      dockerfile: tally-server/hosted/supervisor/container/Containerfile
    restart: unless-stopped
    stop_grace_period: 1m
    ports:
      - 127.0.0.1:8438:8438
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
# The subnet is fixed, so that server.ini can name the proxy: the host is 10.84.38.1.
networks:
  default:
    name: kalpis
    ipam:
      config:
        - subnet: 10.84.38.0/24
          gateway: 10.84.38.1
volumes:
  data:
  certificates:
