# A member in a container. From the project root: docker build -f docker/Dockerfile -t carabiner .
FROM maven:3.9.9-eclipse-temurin-17 AS build
WORKDIR /build
COPY pom.xml ./
COPY .mvn .mvn
COPY src src
RUN mvn -q -B -ntp -DskipTests package

FROM eclipse-temurin:17.0.15_6-jre-jammy
# PID 1 must reap orphaned processes, which a Java program cannot do. tini does that, and forwards signals.
RUN apt-get update && apt-get install -y --no-install-recommends tini && rm -rf /var/lib/apt/lists/*
COPY --from=build /build/target/carabiner.jar /opt/carabiner/carabiner.jar
# A class data sharing archive makes a member start faster. Running the demo loads the classes to archive.
RUN java -Xshare:dump \
    && java -Xlog:cds=error -XX:ArchiveClassesAtExit=/opt/carabiner/carabiner.jsa -jar /opt/carabiner/carabiner.jar demo --exit
# Mount a volume here, and name it in CARABINER_DATA_DIR. A new Docker volume takes the owner and mode of this directory.
# The image does not set the variable: without a volume, the journal would end with the container.
RUN install -d -o 10001 -g 10001 -m 700 /var/lib/carabiner
USER 10001:10001
WORKDIR /tmp
# The default cluster name includes the user name, and this user has none.
ENV CARABINER_CLUSTER_NAME=carabiner
# The port for clients. The cluster ports (5801, 5901 and the event bus) belong on a private network.
EXPOSE 8080
# Probes /health/ready with bash, so that the image needs no HTTP client.
HEALTHCHECK --interval=5s --timeout=3s --start-period=60s CMD ["bash", "-c", \
    "exec 3<>/dev/tcp/${CARABINER_HTTP_HOST:-127.0.0.1}/${CARABINER_HTTP_PORT:-8080} && printf 'GET /health/ready HTTP/1.1\\r\\nHost: localhost\\r\\nConnection: close\\r\\n\\r\\n' >&3 && read -r status <&3 && [[ $status == *' 200 '* ]]"]
# A graceful shutdown takes at most 25 s after SIGTERM, so give the container 30 s to stop. The heap gets half of the
# container's memory; threads and socket buffers need the rest.
ENTRYPOINT ["tini", "--", "java", "-XX:MaxRAMPercentage=50", "-XX:+ExitOnOutOfMemoryError", \
    "-XX:SharedArchiveFile=/opt/carabiner/carabiner.jsa", "-jar", "/opt/carabiner/carabiner.jar"]
CMD ["node"]
