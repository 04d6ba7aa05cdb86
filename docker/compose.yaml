# Three members that tolerate the loss of one: docker compose -f docker/compose.yaml up --build
# They serve http://127.0.0.1:8081/, 8082 and 8083, on this host only and without authentication (--insecure). To require
# it, remove the flag, set CARABINER_AUTH_MODE to tokens, and point CARABINER_AUTH_TOKENS at a mounted file. This is an
# example: in production, run the members on three hosts.
name: carabiner

# The services name no image, so each gets a tag of its own. Builds that run at once can fail on a shared tag.
services:
  carabiner-1:
    build: &build
      context: ..
      dockerfile: docker/Dockerfile
    hostname: carabiner-1
    command: [node, --insecure]
    environment:
      CARABINER_NAME: carabiner-1
      CARABINER_ZONE: zone-1
      CARABINER_CLUSTER_HOST: carabiner-1
      CARABINER_CLUSTER_JOIN: carabiner-1,carabiner-2,carabiner-3
      CARABINER_CLUSTER_RAFT: "3"
      CARABINER_HTTP_HOST: carabiner-1
      CARABINER_URL: http://carabiner-1:8080 # For the command carabiner in this container.
      CARABINER_DATA_DIR: /var/lib/carabiner
    volumes: ["data-1:/var/lib/carabiner"]
    ports: ["127.0.0.1:8081:8080"]
    networks: [members]
    restart: unless-stopped
    stop_grace_period: 30s # A graceful shutdown takes at most 25 s.
    mem_limit: 1g
    read_only: true
    tmpfs: &scratch [/tmp]
    cap_drop: &capabilities [ALL]
    security_opt: &privileges ["no-new-privileges:true"]

  carabiner-2:
    build: *build
    hostname: carabiner-2
    command: [node, --insecure]
    environment:
      CARABINER_NAME: carabiner-2
      CARABINER_ZONE: zone-2
      CARABINER_CLUSTER_HOST: carabiner-2
      CARABINER_CLUSTER_JOIN: carabiner-1,carabiner-2,carabiner-3
      CARABINER_CLUSTER_RAFT: "3"
      CARABINER_HTTP_HOST: carabiner-2
      CARABINER_URL: http://carabiner-2:8080
      CARABINER_DATA_DIR: /var/lib/carabiner
    volumes: ["data-2:/var/lib/carabiner"]
    ports: ["127.0.0.1:8082:8080"]
    networks: [members]
    restart: unless-stopped
    stop_grace_period: 30s
    mem_limit: 1g
    read_only: true
    tmpfs: *scratch
    cap_drop: *capabilities
    security_opt: *privileges

  carabiner-3:
    build: *build
    hostname: carabiner-3
    command: [node, --insecure]
    environment:
      CARABINER_NAME: carabiner-3
      CARABINER_ZONE: zone-3
      CARABINER_CLUSTER_HOST: carabiner-3
      CARABINER_CLUSTER_JOIN: carabiner-1,carabiner-2,carabiner-3
      CARABINER_CLUSTER_RAFT: "3"
      CARABINER_HTTP_HOST: carabiner-3
      CARABINER_URL: http://carabiner-3:8080
      CARABINER_DATA_DIR: /var/lib/carabiner
    volumes: ["data-3:/var/lib/carabiner"]
    ports: ["127.0.0.1:8083:8080"]
    networks: [members]
    restart: unless-stopped
    stop_grace_period: 30s
    mem_limit: 1g
    read_only: true
    tmpfs: *scratch
    cap_drop: *capabilities
    security_opt: *privileges

# One for each member. They keep the leases over `docker compose down`; `down --volumes` starts empty.
volumes:
  data-1:
  data-2:
  data-3:

networks:
  # The cluster ports have no encryption or authentication here, so keep other containers off this network.
  members:
