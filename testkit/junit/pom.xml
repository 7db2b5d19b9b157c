<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.kvorum</groupId>
    <artifactId>kvorum-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>kvorum-junit</artifactId>
  <name>Kvorum for JUnit</name>
  <description>A real etcd in a JUnit test. Its jar has the server and the libraries of that in a folder, where no class path sees them:
    tests keep their own versions of Netty, gRPC and all the rest.</description>

  <properties>
    <kvorum.module.name>io.kvorum.junit</kvorum.module.name>
    <kvorum.jar.content>${project.build.directory}/jar</kvorum.jar.content>
  </properties>

  <dependencies>
    <!-- The whole of it, so that a project that names JUnit itself gets all parts of that in its own version -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-isolation</artifactId>
      <version>${project.version}</version>
    </dependency>

    <!-- What goes into the folder -->
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-testing</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-client</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-api</artifactId>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>../../distribution/src/main/licenses</directory>
        <targetPath>META-INF/licenses</targetPath>
      </resource>
      <resource>
        <directory>../..</directory>
        <includes>
          <include>NOTICE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>server</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <!-- By group, as the scope of a library that comes on several ways is not always that of the server -->
              <excludeGroupIds>org.junit.jupiter,org.junit.platform,org.opentest4j,org.apiguardian,org.assertj,net.bytebuddy</excludeGroupIds>
              <!-- Logging of a server process, and the native parts of TLS, for which the JDK stands in -->
              <excludeArtifactIds>kvorum-isolation,logback-classic,logback-core,jul-to-slf4j,netty-tcnative-boringssl-static</excludeArtifactIds>
              <excludes>module-info.class,META-INF/versions/**,META-INF/maven/**,META-INF/*.SF,META-INF/*.RSA,META-INF/*.DSA</excludes>
              <outputDirectory>${kvorum.jar.content}/META-INF/kvorum/server</outputDirectory>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <markersDirectory>${project.build.directory}/unpacked</markersDirectory>
            </configuration>
          </execution>
          <!-- The server there logs to the JDK, where a test finds it: Spring Boot and others pass that on to what they log with -->
          <execution>
            <id>logging</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifact>org.slf4j:slf4j-jdk14:${slf4j.version}</artifact>
              <outputDirectory>${kvorum.jar.content}/META-INF/kvorum/server/slf4j-jdk14</outputDirectory>
              <markersDirectory>${project.build.directory}/unpacked</markersDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>own-classes</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${kvorum.jar.content}</outputDirectory>
              <overwrite>true</overwrite>
              <resources>
                <resource>
                  <directory>${project.build.outputDirectory}</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <classesDirectory>${kvorum.jar.content}</classesDirectory>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
