<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.kvorum</groupId>
    <artifactId>kvorum-archetypes</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>kvorum-archetype-client-transport</artifactId>
  <name>Kvorum archetype: client-transport</name>
  <description>Makes a project for a transport for clients, with its contract tests.</description>

  <properties>
    <example.name>line</example.name>
    <example.prefix>Line</example.prefix>
    <example.sources>LinePlugin.java LineTransport.java LineConnection.java LineCommands.java</example.sources>
    <example.tests>LineContractTest.java LineClient.java</example.tests>
    <gap.code>connections.forEach(connection -> connection.drain(end));</gap.code>
    <gap.replacement>close(); // TODO CLI-8: this aborts the calls in progress. Let them complete before closing.</gap.replacement>
  </properties>
</project>
