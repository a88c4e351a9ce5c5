# Three members on one machine. Keep both secrets, because clients and the command line need them:
#   export PAXAKOS_TOKEN=$(openssl rand -hex 32) PAXAKOS_BUS_KEY=$(openssl rand -hex 32)
#   docker compose -f deploy/compose.yaml up --build --wait
name: paxakos

x-member: &member
  build: { context: .., dockerfile: deploy/Dockerfile }
  restart: unless-stopped
  stop_grace_period: 30s
  secrets: [token, bus-key]

x-environment: &environment
  PAXAKOS_MEMBERS: a=tcp://a:7000,b=tcp://b:7000,c=tcp://c:7000
  PAXAKOS_BUS: tcp://0.0.0.0:7000?keyFile=/run/secrets/bus-key
  PAXAKOS_TOKEN_FILE: /run/secrets/token

services:
  a:
    <<: *member
    environment: { <<: *environment, PAXAKOS_ID: a }
    volumes: ["data-a:/data"]
    ports: ["127.0.0.1:7401:7401"]
  b:
    <<: *member
    environment: { <<: *environment, PAXAKOS_ID: b }
    volumes: ["data-b:/data"]
    ports: ["127.0.0.1:7402:7401"]
  c:
    <<: *member
    environment: { <<: *environment, PAXAKOS_ID: c }
    volumes: ["data-c:/data"]
    ports: ["127.0.0.1:7403:7401"]

# Compose takes a name of one letter for a Windows drive.
volumes: { data-a: {}, data-b: {}, data-c: {} }

secrets:
  token: { environment: PAXAKOS_TOKEN }
  bus-key: { environment: PAXAKOS_BUS_KEY }
