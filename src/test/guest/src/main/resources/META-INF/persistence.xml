<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.2">
  <persistence-unit name="notes">
    <class>org.example.Note</class>
    <properties>
      <property name="jakarta.persistence.jdbc.url" value="jdbc:h2:mem:notes;DB_CLOSE_DELAY=-1"/>
    </properties>
  </persistence-unit>
</persistence>
