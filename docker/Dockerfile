# A member in a container. From the project root: docker build -f docker/Dockerfile -t carabiner .
FROM maven:3.10.3-eclipse-temurin-25 AS build
WORKDIR /build
COPY pom.xml LICENSE ./
COPY .mvn .mvn
COPY src src
RUN mvn -q -B -ntp -DskipTests package

FROM eclipse-temurin:25.0.3_9-jre-noble
# PID 1 must reap orphaned processes, which a Java program cannot do. tini does that, and forwards signals.
# The probe needs curl.
RUN apt-get update && apt-get install -y --no-install-recommends tini curl && rm -rf /var/lib/apt/lists/*
COPY --from=build /build/target/carabiner.jar /build/target/carabiner /opt/carabiner/
RUN chmod 755 /opt/carabiner/carabiner && ln -s /opt/carabiner/carabiner /usr/local/bin/carabiner
COPY docker/probe.sh /usr/local/bin/carabiner-probe
COPY docker/jvm.defaults /opt/carabiner/
RUN chmod 755 /usr/local/bin/carabiner-probe && chmod 644 /opt/carabiner/jvm.defaults
# A class data sharing archive makes a member start faster. Running the demo loads the classes to archive.
RUN java -Xshare:dump \
    && java -Xlog:cds=error -XX:ArchiveClassesAtExit=/opt/carabiner/carabiner.jsa -jar /opt/carabiner/carabiner.jar demo --exit
# Mount a volume here, and name it in CARABINER_DATA_DIR. A new Docker volume takes the owner and mode of this directory.
# The image does not set the variable: without a volume, the journal would end with the container.
RUN install -d -o 10001 -g 10001 -m 700 /var/lib/carabiner
USER 10001:10001
# For the same reason, a member on loopback must not take its default directory, even if its user has a home.
ENV XDG_STATE_HOME=/dev/null
WORKDIR /tmp
# The default cluster name includes the user name, and this user has none.
ENV CARABINER_CLUSTER_NAME=carabiner
# The port for clients. The cluster ports (5801, 5901 and the event bus) belong on a private network.
EXPOSE 8080
# Asks /health/ready, with or without TLS.
HEALTHCHECK --interval=5s --timeout=3s --start-period=60s CMD ["carabiner-probe", "ready"]
# A graceful shutdown takes at most 25 s after SIGTERM, so give the container 30 s to stop.
# Java runs without the script, whose shell would drop variables with names such as a.b.
ENTRYPOINT ["tini", "--", "java", "-XX:Flags=/opt/carabiner/jvm.defaults", "--sun-misc-unsafe-memory-access=allow", \
    "-jar", "/opt/carabiner/carabiner.jar"]
CMD ["node"]
