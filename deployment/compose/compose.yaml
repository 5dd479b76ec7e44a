# The box office as three instances and a database, each in a container. First: mvn -DskipTests -pl sample-app -am package
# Then: COORDINATION_SECRET=$(openssl rand -base64 32) docker compose -f deployment/compose/compose.yaml up
# This file was checked against the Compose schema, but its containers were never started. With an empty database, two instances may
# create the same table at once. One of them then fails, and is restarted.
x-instance: &instance
  image: eclipse-temurin:25-jre
  volumes:
    - ../../sample-app/target/sample-app-0.8.0.jar:/box-office.jar:ro
  depends_on:
    database:
      condition: service_healthy
  restart: unless-stopped
  # Requests, operations, leader tasks, messages and locks shut down in turn, in at most 30 s each.
  stop_grace_period: 3m

x-environment: &environment
  COORDINATION_PEERS_SECRET: ${COORDINATION_SECRET:?make one with openssl rand -base64 32}
  SPRING_PROFILES_ACTIVE: postgres
  SPRING_DATASOURCE_URL: jdbc:postgresql://database:5432/box_office
  SPRING_DATASOURCE_PASSWORD: box_office
  # By default the instances of the sample connect on loopback. Browsers resolve box-a.localhost to this machine.
  SPRING_APPLICATION_JSON: |
    {
      "coordination.peers.address": "0.0.0.0",
      "coordination.peers.members": {"box-a": "ws://box-a:8090", "box-b": "ws://box-b:8090", "box-c": "ws://box-c:8090"},
      "box-office.addresses": {
        "box-a": "http://box-a.localhost:8080", "box-b": "http://box-b.localhost:8081", "box-c": "http://box-c.localhost:8082"
      }
    }

services:
  box-a:
    <<: *instance
    command: java -jar /box-office.jar --box=box-a
    environment: *environment
    networks:
      default:
        aliases: [box-a.localhost]
    ports:
      - 8080:8080
  box-b:
    <<: *instance
    command: java -jar /box-office.jar --box=box-b
    environment: *environment
    networks:
      default:
        aliases: [box-b.localhost]
    ports:
      - 8081:8081
  box-c:
    <<: *instance
    command: java -jar /box-office.jar --box=box-c
    environment: *environment
    networks:
      default:
        aliases: [box-c.localhost]
    ports:
      - 8082:8082

  database:
    image: postgres:17-alpine
    environment:
      POSTGRES_USER: box_office
      POSTGRES_PASSWORD: box_office
      POSTGRES_DB: box_office
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      test: pg_isready -h localhost -U box_office
      interval: 2s
      retries: 30

volumes:
  database:
