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

  <artifactId>kvorum-archetype-interceptor</artifactId>
  <name>Kvorum archetype: interceptor</name>
  <description>Generates a project for an interceptor, with its contract tests.</description>

  <properties>
    <example.package>guard</example.package>
    <example.name>guard</example.name>
    <example.prefix>Guard</example.prefix>
    <example.sources>GuardPlugin.java GuardInterceptor.java</example.sources>
    <example.tests>GuardContractTest.java</example.tests>
    <gap.code>call.refuse(ErrorCode.PERMISSION_DENIED.exception());</gap.code>
    <gap.replacement>// TODO INT-1: this call is never decided. Refuse it with the exception() of an ErrorCode.</gap.replacement>
  </properties>
</project>
