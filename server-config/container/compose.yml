# Three nodes on one machine, each with a PostgreSQL of its own, so that no database that fails takes all of them away. In this
# folder of the unpacked distribution:
#
#   (umask 077; for name in CLUSTER_SECRET ADMIN_PASSWORD DATABASE_PASSWORD; do echo "$name=$(openssl rand -hex 24)"; done > .env)
#   docker compose up --build
#
# Then https://localhost:8443/parley/, whose certificate the node has signed itself; the password of admin is in .env.
# Take .env along to the folder of the next release, because the databases keep their password.
# The nodes advertise addresses for clients in this network. A Java client on the host lists the three published ports instead.

name: parley

x-node: &node
  # n1 builds the image for all; no registry has it.
  image: parley:postgresql
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 1m
  # By default a container's output is kept forever.
  logging: &logging
    driver: json-file
    options: {max-size: 16m, max-file: "5"}
  healthcheck:
    test: ["CMD", "/parley/health.sh", "ready"]
    interval: 10s
    start_period: 5m

x-environment: &environment
  PARLEY_CLUSTER_SECRET: ${CLUSTER_SECRET:?see the first lines of compose.yml}
  ADMIN_PASSWORD: ${ADMIN_PASSWORD:?see the first lines of compose.yml}
  PARLEY_DB_PASSWORD: ${DATABASE_PASSWORD:?see the first lines of compose.yml}
  # Each name is looked up again until it resolves.
  PARLEY_HAZELCAST_MEMBERS: dns:n1,dns:n2,dns:n3

x-database: &database
  image: docker.io/library/postgres:17.12-trixie
  restart: unless-stopped
  logging: *logging
  # What a node expects of its role, see ../postgresql/parley.sql.
  command: postgres -c lock_timeout=5s -c statement_timeout=10s -c idle_in_transaction_session_timeout=30s -c wal_recycle=off
  environment:
    POSTGRES_USER: parley
    POSTGRES_PASSWORD: ${DATABASE_PASSWORD:?see the first lines of compose.yml}
    POSTGRES_INITDB_ARGS: --encoding=UTF8 --locale=C

services:
  n1:
    <<: *node
    build:
      context: ../..
      dockerfile: server-config/wildfly/Containerfile
      args:
        DATABASE: postgresql
    hostname: n1
    environment:
      <<: *environment
      PARLEY_DB_URL: jdbc:postgresql://db1/parley
      PARLEY_HTTP_ADVERTISED: https://n1:8443
    ports: ["127.0.0.1:8443:8443"]
    depends_on: [db1]
  n2:
    <<: *node
    hostname: n2
    environment:
      <<: *environment
      PARLEY_DB_URL: jdbc:postgresql://db2/parley
      PARLEY_HTTP_ADVERTISED: https://n2:8443
    ports: ["127.0.0.1:8543:8443"]
    depends_on: [db2]
  n3:
    <<: *node
    hostname: n3
    environment:
      <<: *environment
      PARLEY_DB_URL: jdbc:postgresql://db3/parley
      PARLEY_HTTP_ADVERTISED: https://n3:8443
    ports: ["127.0.0.1:8643:8443"]
    depends_on: [db3]
  db1:
    <<: *database
    volumes: ["db1:/var/lib/postgresql/data"]
  db2:
    <<: *database
    volumes: ["db2:/var/lib/postgresql/data"]
  db3:
    <<: *database
    volumes: ["db3:/var/lib/postgresql/data"]

volumes:
  db1:
  db2:
  db3:
