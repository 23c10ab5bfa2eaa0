<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
             xsi:schemaLocation="https://jakarta.ee/xml/ns/persistence https://jakarta.ee/xml/ns/persistence/persistence_3_0.xsd"
             version="3.0">
  <persistence-unit name="parley" transaction-type="JTA">
    <!-- Named, because a server may have another one too. -->
    <provider>org.hibernate.jpa.HibernatePersistenceProvider</provider>
    <jta-data-source>jdbc/parley</jta-data-source>
    <class>io.parley.persistence.log.OriginRow</class>
    <class>io.parley.persistence.log.EntryRow</class>
    <class>io.parley.persistence.log.BlockRow</class>
    <class>io.parley.persistence.log.LogStartRow</class>
    <class>io.parley.persistence.log.TileRow</class>
    <class>io.parley.persistence.index.StreamRow</class>
    <class>io.parley.persistence.index.UnsizedEntryRow</class>
    <class>io.parley.persistence.index.StreamRunRow</class>
    <class>io.parley.persistence.index.SourceRangeRow</class>
    <class>io.parley.persistence.head.SigningRow</class>
    <class>io.parley.persistence.cell.CellRow</class>
    <class>io.parley.persistence.GlobalCheckpointRow</class>
    <class>io.parley.persistence.chunk.ChunkRow</class>
    <class>io.parley.persistence.chunk.StateRow</class>
    <class>io.parley.persistence.chunk.StateChunkRow</class>
    <class>io.parley.persistence.chunk.MissingChunkRow</class>
    <class>io.parley.persistence.transaction.SettingRow</class>
    <class>io.parley.persistence.admin.PeerRow</class>
    <class>io.parley.persistence.admin.UserRow</class>
    <class>io.parley.persistence.admin.AuditRow</class>
    <class>io.parley.persistence.admin.ClusterEventRow</class>
    <class>io.parley.persistence.ProbeRow</class>
    <class>io.parley.persistence.IdempotentAnswerRow</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
    <!-- Reads see what is committed, never a copy that a provider keeps. -->
    <shared-cache-mode>NONE</shared-cache-mode>
    <validation-mode>NONE</validation-mode>
    <properties>
      <!-- The migrations make the schema; the unit is built before they run. -->
      <property name="jakarta.persistence.schema-generation.database.action" value="none"/>
      <property name="hibernate.hbm2ddl.auto" value="none"/>
      <!-- The entities are listed above. Hibernate would still read every class of the WAR. -->
      <property name="hibernate.archive.scanner" value="org.hibernate.boot.archive.scan.internal.DisabledScanner"/>
      <!-- Nothing is mapped in XML or audited by Envers. Setting them up slows each start. -->
      <property name="hibernate.xml_mapping_enabled" value="false"/>
      <property name="hibernate.integration.envers.enabled" value="false"/>
      <!-- Otherwise WildFly waits for the datasource before FallbackActivator can supply one. No entity needs enhancement. -->
      <property name="jboss.as.jpa.classtransformer" value="false"/>
      <property name="hibernate.jdbc.batch_size" value="64"/>
      <property name="hibernate.order_inserts" value="true"/>
      <!-- Lists of names come in few lengths, so that their statements are found prepared. -->
      <property name="hibernate.query.in_clause_parameter_padding" value="true"/>
    </properties>
  </persistence-unit>
</persistence>
