<?xml version="1.0" encoding="UTF-8"?>
<!-- Hides the server's beans from a CDI container that a test starts. -->
<beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0" bean-discovery-mode="none"/>
