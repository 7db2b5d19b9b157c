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
    <example.package>redis</example.package>
    <example.name>redis</example.name>
    <example.prefix>Redis</example.prefix>
    <example.sources>RedisPlugin.java RedisHandler.java Resp.java</example.sources>
    <example.tests>RedisContractTest.java RedisClient.java</example.tests>
    <gap.code>send("-ERR " + error.text().replaceAll("[^ -~]", "?"));</gap.code>
    <gap.replacement>send("-ERR failed"); // TODO CLI-1: this hides the cause. Send error.text(), without line breaks.</gap.replacement>
  </properties>
</project>
