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

  <artifactId>kvorum-archetype-service</artifactId>
  <name>Kvorum archetype: service</name>
  <description>Creates a project for a service, with its contract tests.</description>

  <properties>
    <example.package>counter</example.package>
    <example.name>counter</example.name>
    <example.prefix>Counter</example.prefix>
    <example.sources>CounterPlugin.java CounterService.java</example.sources>
    <example.tests>CounterContractTest.java</example.tests>
    <example.protos>counter.proto</example.protos>
    <gap.code>context.token()</gap.code>
    <gap.replacement>Optional.empty() /* TODO SVC-3: keep callers with different tokens apart */</gap.replacement>
  </properties>
</project>
