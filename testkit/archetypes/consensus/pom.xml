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

  <artifactId>kvorum-archetype-consensus</artifactId>
  <name>Kvorum archetype: consensus</name>
  <description>Makes a project for a consensus algorithm, with its contract tests.</description>

  <properties>
    <example.package>paxos</example.package>
    <example.name>paxos</example.name>
    <example.prefix>Paxos</example.prefix>
    <example.sources>PaxosPlugin.java PaxosProtocol.java PaxosMessage.java Phase1.java Phase2.java Quorums.java</example.sources>
    <example.tests>PaxosContractTest.java PaxosClusterContractTest.java PaxosSimulationTest.java PaxosFuzzTest.java</example.tests>
  </properties>
</project>
