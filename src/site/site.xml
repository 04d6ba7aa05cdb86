<?xml version="1.0" encoding="UTF-8"?>
<site xmlns="http://maven.apache.org/SITE/2.0.0"
      xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
      xsi:schemaLocation="http://maven.apache.org/SITE/2.0.0 https://maven.apache.org/xsd/site-2.0.0.xsd"
      name="Carabiner">
  <bannerLeft name="Carabiner" href="index.html"/>
  <skin>
    <groupId>org.apache.maven.skins</groupId>
    <artifactId>maven-fluido-skin</artifactId>
    <version>2.1.0</version>
  </skin>
  <body>
    <menu name="Start">
      <item name="Getting started" href="getting-started.html"/>
      <item name="Drop-in" href="drop-in.html"/>
      <item name="Comparison and migration" href="comparison.html"/>
      <item name="Compatibility" href="compatibility.html"/>
    </menu>
    <menu name="Use">
      <item name="Java" href="java.html"/>
      <item name="Blocking code" href="blocking.html"/>
      <item name="Asynchronous code and Quarkus" href="async.html"/>
      <item name="Spring" href="spring.html"/>
      <item name="A job that runs once" href="run-once.html"/>
      <item name="Testing" href="testing.html"/>
      <item name="HTTP" href="http.html"/>
      <item name="Python" href="python.html"/>
      <item name="WebSocket" href="websocket.html"/>
      <item name="Your own HTTP server" href="embedding.html"/>
      <item name="Browser and Node" href="browser.html"/>
      <item name="Event bus" href="event-bus.html"/>
      <item name="Command line" href="cli.html"/>
      <item name="Ring" href="ring.html"/>
      <item name="Partitions and keyed messages" href="keyed.html"/>
      <item name="Entities" href="entities.html"/>
    </menu>
    <menu name="Run">
      <item name="Running a cluster" href="running.html"/>
      <item name="Data directory" href="data-directory.html"/>
      <item name="Upgrading" href="upgrading.html"/>
      <item name="Changelog" href="changelog.html"/>
      <item name="Configuration" href="configuration.html"/>
      <item name="Security" href="security.html"/>
      <item name="Containers" href="containers.html"/>
      <item name="Kubernetes" href="kubernetes.html"/>
      <item name="Zones and regions" href="regions.html"/>
      <item name="Behind a proxy" href="proxies.html"/>
      <item name="Monitoring" href="monitoring.html"/>
      <item name="Troubleshooting" href="troubleshooting.html"/>
    </menu>
    <menu name="Reference">
      <item name="Guarantees" href="guarantees.html"/>
      <item name="Glossary" href="glossary.html"/>
      <item name="Javadoc" href="apidocs/index.html"/>
      <item name="Benchmarks" href="benchmarks.html"/>
      <item name="Architecture" href="architecture.html"/>
      <item name="Consensus" href="consensus.html"/>
      <item name="Journal format" href="journal-format.html"/>
      <item name="Snapshots before 0.2.0" href="snapshots.html"/>
    </menu>
  </body>
</site>
