<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.mainstay</groupId>
    <artifactId>mainstay</artifactId>
    <version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>mainstay-bench</artifactId>
  <name>Mainstay benchmarks</name>
  <description>Measures Mainstay and its peers in the lab, and writes the tables of docs/benchmarks.md.</description>

  <dependencies>
    <dependency>
      <groupId>dev.mainstay</groupId>
      <artifactId>mainstay-e2e</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
