package io.parley;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaModifier.SYNCHRONIZED;
import static com.tngtech.archunit.core.domain.JavaModifier.VOLATILE;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.ReferencedClassObject;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.parley.api.route.PluginRoutes;
import io.parley.app.Applications;
import io.parley.app.correction.service.CorrectionService;
import io.parley.app.sink.service.Sinks;
import io.parley.app.site.service.Transfers;
import io.parley.app.statement.service.Statements;
import io.parley.app.threshold.service.Thresholds;
import io.parley.app.view.service.Views;
import io.parley.crdt.OrSet;
import io.parley.identity.CertificateChain;
import io.parley.limit.FairShares;
import io.parley.node.RunningNode;
import io.parley.node.backup.NodeFiles;
import io.parley.node.backup.RestorePlan;
import io.parley.node.config.PluginSettings;
import io.parley.node.config.RestoreSettings;
import io.parley.node.config.Setting;
import io.parley.node.config.Settings;
import io.parley.persistence.h2.BackupFolder;
import io.parley.replica.NamedCell;
import io.parley.timer.Node;
import io.parley.tlog.SigningKey;
import java.io.File;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.TimerTask;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks package dependencies and the Java APIs that the core uses. A package may be absent. */
@AnalyzeClasses(packages = "io.parley", importOptions = ProductClasses.class)
class ArchitectureTest {

  /** The layers, top first. A package may use lower rows, but not its own row. */
  private static final List<List<String>> ROWS =
      List.of(
          List.of("embedded"),
          List.of("app"),
          List.of("api", "stock", "timer", "web"),
          List.of("node"),
          List.of("persistence", "hazelcast"),
          List.of("access", "wire"),
          List.of("archive", "entry"),
          List.of("identity", "concurrent", "json", "outbound", "segment"),
          List.of("export", "retention"),
          List.of("checkpoint", "gossip", "group"),
          List.of("head"),
          List.of("replica"),
          List.of("tlog"),
          List.of("crdt", "merkle"),
          List.of("limit"));

  /** The layers within {@code app}. Its own classes, which wire the others, are on top. */
  private static final List<List<String>> APP_ROWS =
      List.of(
          List.of("app.erasure", "app.load", "app.site", "app.threshold"),
          List.of("app.correction", "app.sink", "app.statement"),
          List.of("app.view"),
          List.of("app.columns", "app.upgrade"));

  /** The two ends of a link do not know each other. */
  private static final List<List<String>> SITE_ROWS =
      List.of(
          List.of("app.site.service.hub", "app.site.service.link"),
          List.of("app.site.service.transfer"));

  private static final String APP_SERVICES = packageOf("app.*.service");
  private static final String APP_ROUTES = packageOf("app.*.http");

  /** The layers within {@code node}. Its own classes are on top. */
  private static final List<List<String>> NODE_ROWS =
      List.of(
          List.of("node.backup", "node.revert", "node.token"),
          List.of("node.admin", "node.export", "node.monitor"),
          List.of(
              "node.archive",
              "node.fork",
              "node.group",
              "node.head",
              "node.oidc",
              "node.retention"),
          List.of("node.erasure"),
          List.of("node.checkpoint"),
          List.of("node.state"),
          List.of("node.writer"),
          List.of("node.config"),
          List.of("node.error"));

  /** The layers within {@code api}. Its own classes are on top. */
  private static final List<List<String>> API_ROWS =
      List.of(
          List.of("api.local"),
          List.of("api.token"),
          List.of("api.admin", "api.export"),
          List.of("api.group", "api.oidc", "api.tlog"),
          List.of("api.batch", "api.checkpoint"),
          List.of("api.log"),
          List.of("api.cloudevents", "api.csv", "api.data", "api.definition"),
          List.of("api.guard", "api.response", "api.stream"),
          List.of("api.body", "api.session"),
          List.of("api.route", "api.server"),
          List.of("api.grizzly"),
          List.of("api.http"),
          List.of("api.problem"),
          List.of("api.text"));

  /** The layers below {@code persistence}. Only {@code persistence.query} is above it. */
  private static final List<List<String>> PERSISTENCE_ROWS =
      List.of(
          List.of("persistence.schema", "persistence.wipe"),
          List.of("persistence.head", "persistence.index"),
          List.of("persistence.cell", "persistence.lookup", "persistence.segment"),
          List.of(
              "persistence.admin",
              "persistence.chunk",
              "persistence.h2",
              "persistence.log",
              "persistence.view"),
          List.of("persistence.transaction"));

  /**
   * Matches the packages that do a part of the work of {@code client}, {@code gossip} or {@code
   * replica}. The public types must stay in those, so each of them and its parts use each other.
   */
  private static final Pattern PART =
      Pattern.compile(
          "io\\.parley\\.((client|gossip)\\.internal\\.\\w+|replica\\.internal\\.(dedup|feed|field|fork|lane|scan))");

  private static final String[] CORE =
      packages(ROWS.subList(ROWS.indexOf(List.of("export", "retention")), ROWS.size()));

  /** Shares a package with the core's limiter, but the core must not use it. */
  private static final DescribedPredicate<JavaClass> LOCKS = belongToAnyOf(FairShares.class);

  private static final DescribedPredicate<JavaClass> IN_CORE =
      resideInAnyPackage(CORE).and(DescribedPredicate.not(LOCKS));

  /** Starts servers, so it cannot use their libraries. */
  private static final String RUN = "io.parley.run..";

  /** The JDK reads neither tar nor xz. */
  private static final String UNPACKS_POSTGRES = "io.parley.run.postgres.PostgresArchive";

  /** Applications bundle this package in their own WAR. */
  private static final String CLIENT = "io.parley.client..";

  /** Needs JSON-B. An application that uses this codec provides it. */
  private static final String OBJECTS_AS_JSON = "io.parley.client.internal.json.JsonbCodec";

  /** Needs server transactions, for applications that run on a server. */
  private static final String WITHIN_TRANSACTIONS = "io.parley.client.DatabaseCursors";

  /** Learns from JMX whether WildFly has started. */
  private static final String ON_WILDFLY = "io.parley.client.internal.WildFlyHost";

  /** Runs the core in one process, for developers who build on it. */
  private static final String LOCAL = "io.parley.local..";

  /** Checks proofs without a server, using only the core and JSON. */
  private static final String VERIFY = "io.parley.verify..";

  /** The command line tool, which has a jar of its own. */
  private static final String CLI = "io.parley.cli..";

  /** The in-memory cluster, which has a jar of its own. */
  private static final String TESTING = "io.parley.client.testing..";

  /** In both the WAR and the client's jar. */
  private static final String TEXT = "io.parley.text..";

  /** Annotations that only the compiler reads. */
  private static final String NULLNESS = "org.jspecify.annotations..";

  /** Hibernate discovers two of these classes and lends its sessions to the third. */
  private static final Set<String> FOR_HIBERNATE =
      Set.of(
          "io.parley.timer.PayaraTransactions",
          "io.parley.timer.ClockCheck",
          "io.parley.persistence.transaction.Statements");

  /** Each is about the kinds of cell that it tests for, so a new kind never concerns it. */
  private static final Set<String> KIND_SPECIFIC =
      Set.of(
          // Checkpoints
          "Checkpoint",
          "CheckpointCells",
          "Checkpoints",
          "ConflictText",
          "Drain",
          "RemovalCell",
          "RestampedCheckpoints",
          "SharedRemovals",
          // Counters
          "CounterBaselines",
          "CounterCache",
          "IdleCounters",
          // Groups
          "BatchOwners",
          "GroupService",
          "Holds",
          "KeptStates",
          // Erasure and expiry
          "LockedStreams",
          "MemoryNode",
          "NodeErasures",
          "WipeMark",
          // Lanes
          "OpenLanes",
          // Users
          "ChangeRecords",
          "ClusterUsers",
          "MissingPasswords",
          "UserMigration");

  private static final Set<String> UNSEEDED_FACTORIES = Set.of("getDefault", "of");

  @ArchTest
  static final ArchRule everythingIsInAKnownPackage =
      classes()
          .should()
          .resideInAnyPackage(packages(ROWS))
          .orShould()
          .resideInAnyPackage(CLI, CLIENT, LOCAL, RUN, TEXT, VERIFY);

  @ArchTest static final ArchRule arrowsPointDownOnly = arrows(ROWS);

  @ArchTest
  static final ArchRule theServerAndTheCoreKnowNoApplication =
      noClasses()
          .that()
          .resideOutsideOfPackages(packageOf("app"), packageOf("embedded"), CLI, TESTING)
          .should()
          .dependOnClassesThat()
          .resideInAPackage(packageOf("app"));

  @ArchTest
  static final ArchRule arrowsPointDownOnlyWithinTheApplications =
      CompositeArchRule.of(arrows(APP_ROWS))
          .and(arrows(SITE_ROWS))
          .and(
              classes()
                  .that()
                  .resideInAPackage(packageOf("app.*"))
                  .should()
                  .resideInAnyPackage(packages(APP_ROWS)))
          .and(
              noClasses()
                  .that()
                  .resideInAnyPackage(packages(APP_ROWS))
                  .should()
                  .dependOnClassesThat()
                  .resideInAPackage("io.parley.app"));

  /** The command's jar has the rules, and neither the services nor the server. */
  @ArchTest
  static final ArchRule theRulesOfApplicationsNeedNoNode =
      noClasses()
          .that()
          .resideInAnyPackage(packages(APP_ROWS))
          .and()
          .resideOutsideOfPackages(APP_SERVICES, APP_ROUTES)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(APP_SERVICES, APP_ROUTES)
                  .or(
                      resideInAnyPackage(
                          packages(ROWS.subList(2, ROWS.indexOf(List.of("archive", "entry")))))));

  @ArchTest
  static final ArchRule theServicesOfApplicationsKnowNoRoute =
      noClasses()
          .that()
          .resideInAPackage(APP_SERVICES)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(APP_ROUTES, packageOf("api"), packageOf("timer"));

  @ArchTest
  static final ArchRule oneWiringCreatesTheServices =
      noClasses()
          .that()
          .doNotBelongToAnyOf(Applications.class)
          .should()
          .callConstructorWhere(
              DescribedPredicate.describe(
                  "it creates a service",
                  call ->
                      Stream.of(
                              CorrectionService.class,
                              Sinks.class,
                              Statements.class,
                              Thresholds.class,
                              Transfers.class,
                              Views.class)
                          .anyMatch(call.getTargetOwner()::isEquivalentTo)));

  /**
   * A package {@code X} and its parts {@code X.internal.*} use each other, so they count as one.
   */
  @ArchTest
  static final ArchRule packagesFormNoCycles =
      slices().assignedFrom(packagesWithTheirParts()).should().beFreeOfCycles();

  @ArchTest
  static final ArchRule thePartsOfAPackageFormNoCycles =
      slices().matching("io.parley.(*).internal.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule resourcesUseServicesAndNotTheNode =
      noClasses()
          .that()
          .resideInAnyPackage(packageOf("api"), packageOf("app"))
          .should()
          .dependOnClassesThat(belongToAnyOf(Node.class, RunningNode.class));

  @ArchTest
  static final ArchRule whatReadsTextUsesJavaAlone =
      classes()
          .that()
          .resideInAPackage(TEXT)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage("java..", NULLNESS, TEXT);

  /** The WAR has neither the command nor its libraries. */
  @ArchTest
  static final ArchRule whatLoadsFilesNeedsNothingOfTheCommand =
      noClasses()
          .that()
          .resideInAPackage(packageOf("app.load"))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(CLI, "picocli..", "com.google.gson..");

  @ArchTest
  static final ArchRule nothingUsesWhatOnlyTheTestJarHas =
      noClasses()
          .that()
          .resideOutsideOfPackage(TESTING)
          .should()
          .dependOnClassesThat(resideInAnyPackage(TESTING));

  @ArchTest static final ArchRule arrowsPointDownOnlyWithinANode = arrows(NODE_ROWS);

  @ArchTest static final ArchRule arrowsPointDownOnlyWithinTheApi = arrows(API_ROWS);

  @ArchTest
  static final ArchRule arrowsPointDownOnlyWithinPersistence =
      CompositeArchRule.of(arrows(PERSISTENCE_ROWS))
          .and(
              noClasses()
                  .that()
                  .resideInAnyPackage(packages(PERSISTENCE_ROWS))
                  .should()
                  .dependOnClassesThat()
                  .resideInAPackage("io.parley.persistence"));

  @ArchTest
  static final ArchRule nothingBelowTheResourcesUsesThem =
      noClasses()
          .that()
          .resideInAnyPackage(packages(API_ROWS))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.parley.api");

  @ArchTest
  static final ArchRule nothingWithinANodeUsesWhatRunsIt =
      noClasses()
          .that()
          .resideInAnyPackage(packages(NODE_ROWS))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.parley.node");

  @ArchTest
  static final ArchRule whatApplicationsUseNeedsJavaAlone =
      classes()
          .that()
          .resideInAnyPackage("io.parley.client", "io.parley.client.internal..")
          .and()
          .doNotHaveFullyQualifiedName(OBJECTS_AS_JSON)
          .and()
          .doNotHaveFullyQualifiedName(WITHIN_TRANSACTIONS)
          .and()
          .doNotHaveFullyQualifiedName(ON_WILDFLY)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..",
              "javax.naming..",
              "javax.net.ssl..",
              "javax.sql..",
              NULLNESS,
              CLIENT,
              TEXT,
              packageOf("tlog"),
              packageOf("merkle"));

  @ArchTest
  static final ArchRule whatStartsServersUsesJavaAlone =
      classes()
          .that()
          .resideInAPackage(RUN)
          .and()
          .doNotHaveFullyQualifiedName(UNPACKS_POSTGRES)
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(
                      "java..",
                      "javax.xml..",
                      "org.w3c.dom..",
                      "org.xml.sax..",
                      NULLNESS,
                      RUN,
                      TEXT)
                  // DistributionIT and LostDiskIT run these without libraries.
                  .or(
                      belongToAnyOf(
                          CertificateChain.class,
                          Settings.class,
                          Setting.class,
                          RestoreSettings.class,
                          RestorePlan.class,
                          NodeFiles.class,
                          BackupFolder.class)))
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule whatUnpacksPostgresUsesOnlyItsArchive =
      classes()
          .that()
          .haveFullyQualifiedName(UNPACKS_POSTGRES)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage("java..", "org.apache.commons.compress..", "org.tukaani.xz", RUN);

  @ArchTest
  static final ArchRule nothingUsesWhatStartsServers =
      noClasses()
          .that()
          .resideOutsideOfPackage(RUN)
          .should()
          .dependOnClassesThat()
          .resideInAPackage(RUN);

  /**
   * The WAR uses only Jakarta EE and MicroProfile APIs, so it runs on any server. Three classes are
   * specific to Hibernate, which every server has. One package is loaded on Payara alone. An
   * embedded node brings its own Hibernate and H2.
   */
  @ArchTest
  static final ArchRule theWarKnowsNoServerProviderOrDriver =
      noClasses()
          .that()
          .haveNameNotMatching(String.join("|", FOR_HIBERNATE))
          .and()
          .resideOutsideOfPackages(
              packageOf("api.grizzly"), packageOf("embedded"), packageOf("stock"))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "com.sun..",
              "fish..",
              "io.undertow..",
              "org.eclipse.persistence..",
              "org.glassfish..",
              "org.h2..",
              "org.hibernate..",
              "org.jboss..",
              "org.postgresql..",
              "org.wildfly..");

  @ArchTest
  static final ArchRule whatChecksProofsUsesOnlyTheCoreAndJson =
      classes()
          .that()
          .resideInAPackage(VERIFY)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..",
              NULLNESS,
              VERIFY,
              TEXT,
              packageOf("json"),
              packageOf("checkpoint"),
              packageOf("group"),
              packageOf("replica"),
              packageOf("crdt"),
              packageOf("merkle"));

  @ArchTest
  static final ArchRule whatRunsTheCoreInOneProcessUsesItAndJavaAlone =
      classes()
          .that()
          .resideInAPackage(LOCAL)
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage("java..", NULLNESS, LOCAL).or(resideInAnyPackage(CORE)));

  @ArchTest
  static final ArchRule nothingUsesWhatRunsTheCoreInOneProcess =
      noClasses()
          .that()
          .resideOutsideOfPackages(LOCAL, TESTING)
          .should()
          .dependOnClassesThat()
          .resideInAPackage(LOCAL);

  @ArchTest
  static final ArchRule nothingUsesWhatChecksProofs =
      noClasses()
          .that()
          .resideOutsideOfPackages(VERIFY, CLI)
          .should()
          .dependOnClassesThat()
          .resideInAPackage(VERIFY);

  @ArchTest
  static final ArchRule theCoreUsesJavaAlone =
      classes()
          .that(IN_CORE)
          .should()
          .onlyDependOnClassesThat(resideInAnyPackage("java..", NULLNESS).or(IN_CORE));

  @ArchTest
  static final ArchRule theCoreHasNoThreadLockNetworkFileOrDatabase =
      noClasses()
          .that(IN_CORE)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "java.util.concurrent..",
                      "java.net..",
                      "java.nio.channels..",
                      "java.nio.file..",
                      "java.rmi..",
                      "java.sql..")
                  .and(DescribedPredicate.not(belongToAnyOf(TimeUnit.class)))
                  .or(
                      belongToAnyOf(
                          Thread.class,
                          ThreadGroup.class,
                          ThreadLocal.class,
                          Process.class,
                          ProcessBuilder.class,
                          Runtime.class,
                          Timer.class,
                          TimerTask.class,
                          File.class)));

  @ArchTest
  static final ArchRule theCoreLocksNothing =
      CompositeArchRule.of(
              noMethods()
                  .that()
                  .areDeclaredInClassesThat(IN_CORE)
                  .should()
                  .haveModifier(SYNCHRONIZED))
          .and(noFields().that().areDeclaredInClassesThat(IN_CORE).should().haveModifier(VOLATILE))
          .and(
              noClasses()
                  .that(IN_CORE)
                  .should()
                  .accessTargetWhere(
                      calls("waiting and notifying", Object.class, "wait", "notify", "notifyAll")));

  @ArchTest
  static final ArchRule theCoreReadsNoClock =
      noClasses()
          .that(IN_CORE)
          .should()
          .accessTargetWhere(calls("the clock", System.class, "currentTimeMillis", "nanoTime"))
          .orShould()
          .accessTargetWhere(
              new DescribedPredicate<JavaAccess<?>>("the clock through java.time") {
                @Override
                public boolean test(JavaAccess<?> access) {
                  String name = access.getTarget().getName();
                  return access.getTargetOwner().getPackageName().equals("java.time")
                      && (name.equals("now")
                          || name.startsWith("system")
                          || name.startsWith("tick"));
                }
              })
          .orShould()
          .accessTargetWhere(
              new DescribedPredicate<JavaAccess<?>>("the clock through a new Date") {
                @Override
                public boolean test(JavaAccess<?> access) {
                  return isConstructorWithoutArguments(access, "java.util.Date");
                }
              });

  @ArchTest
  static final ArchRule theCoreHasNoUnseededRandomness =
      noClasses()
          .that(IN_CORE)
          // It passes a given seed to the JDK as a SecureRandom.
          .and()
          .doNotBelongToAnyOf(SigningKey.class)
          .should()
          .dependOnClassesThat()
          .haveFullyQualifiedName("java.security.SecureRandom")
          .orShould()
          .accessTargetWhere(calls("a shared random", Math.class, "random"))
          .orShould()
          .accessTargetWhere(calls("a random id", UUID.class, "randomUUID"))
          .orShould()
          .accessTargetWhere(calls("an address-like number", System.class, "identityHashCode"))
          .orShould()
          .accessTargetWhere(
              new DescribedPredicate<JavaAccess<?>>("a random without a seed") {
                @Override
                public boolean test(JavaAccess<?> access) {
                  return isConstructorWithoutArguments(access, Random.class.getName())
                      || isConstructorWithoutArguments(access, SplittableRandom.class.getName())
                      || (access.getTargetOwner().getPackageName().equals("java.util.random")
                          && UNSEEDED_FACTORIES.contains(access.getTarget().getName()));
                }
              })
          .orShould()
          .accessTargetWhere(
              new DescribedPredicate<JavaAccess<?>>("a shuffle without a random") {
                @Override
                public boolean test(JavaAccess<?> access) {
                  return access.getTargetOwner().isEquivalentTo(Collections.class)
                      && access.getTarget().getName().equals("shuffle")
                      && parameters(access) == 1;
                }
              });

  /** Other code asks the kind's behavior. A class literal counts too, for {@code isInstance}. */
  @ArchTest
  static void onlyKindSpecificCodeTestsForAKindOfCell(JavaClasses classes) {
    Set<String> testing = new TreeSet<>();
    for (JavaClass type : classes) {
      JavaClass owner = topLevel(type);
      Stream.concat(
              type.getInstanceofChecks().stream().map(InstanceofCheck::getRawType),
              type.getReferencedClassObjects().stream()
                  .map(ReferencedClassObject::getValue)
                  // Stores select the cells that a replica's state holds by their interface.
                  .filter(tested -> !tested.isInterface()))
          .filter(tested -> tested.isAssignableTo(NamedCell.class))
          .filter(tested -> !tested.isEquivalentTo(NamedCell.class) && !tested.equals(owner))
          .forEach(tested -> testing.add(owner.getSimpleName()));
    }
    testing.removeAll(KIND_SPECIFIC);
    assertEquals(Set.of(), testing, "these test for a kind of cell; ask its KindBehavior instead");
  }

  /** Code that only tests and benchmarks use does not belong in the WAR. */
  @ArchTest
  static final ArchRule whatIsNoEntryPointIsUsed =
      classes()
          .that(areNoEntryPoints())
          .should(
              new ArchCondition<>("be used by another class") {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                  boolean used =
                      type.getPackage().getClasses().stream()
                          .filter(part -> topLevel(part).equals(type))
                          .flatMap(part -> part.getDirectDependenciesToSelf().stream())
                          .map(dependency -> topLevel(dependency.getOriginClass()))
                          .anyMatch(user -> !user.equals(type));
                  events.add(new SimpleConditionEvent(type, used, type.getName() + ": " + used));
                }
              });

  /**
   * Matches top-level classes that no server or command line calls directly. Skips classes with
   * only constants, which the compiler inlines.
   */
  private static DescribedPredicate<JavaClass> areNoEntryPoints() {
    return new DescribedPredicate<>("are no entry points") {
      @Override
      public boolean test(JavaClass type) {
        return type.isTopLevelClass()
            && !resideInAnyPackage(CLIENT, LOCAL).test(type)
            && !type.getSimpleName().equals("package-info")
            && type.getAnnotations().stream()
                .noneMatch(a -> a.getRawType().getPackageName().startsWith("jakarta."))
            && !type.isAssignableTo("jakarta.servlet.Servlet")
            && !type.isAssignableTo("jakarta.servlet.Filter")
            && !type.isAssignableTo(PluginRoutes.class)
            && !type.isAssignableTo(PluginSettings.class)
            && !(type.getPackageName().equals("io.parley.stock")
                && !type.getRawInterfaces().isEmpty())
            // The node's class loader calls it by its name.
            && !type.getName().equals("io.parley.embedded.internal.EmbeddedNode")
            && !FOR_HIBERNATE.contains(type.getName())
            // The core jar offers it to programs. A node stores its sets as cells.
            && !type.isEquivalentTo(OrSet.class)
            && !(type.getMethods().isEmpty() && !type.getFields().isEmpty())
            && type.tryGetMethod("main", String[].class).isEmpty();
      }
    };
  }

  /** Makes each package a slice, except that a {@link #PART} belongs to the package it serves. */
  private static SliceAssignment packagesWithTheirParts() {
    return new SliceAssignment() {
      @Override
      public SliceIdentifier getIdentifierOf(JavaClass type) {
        String name = type.getPackageName();
        if (!name.startsWith("io.parley.")) {
          return SliceIdentifier.ignore();
        }
        return SliceIdentifier.of(
            PART.matcher(name).matches() ? name.substring(0, name.indexOf(".internal.")) : name);
      }

      @Override
      public String getDescription() {
        return "packages with their parts";
      }
    };
  }

  private static JavaClass topLevel(JavaClass type) {
    return type.getEnclosingClass().map(ArchitectureTest::topLevel).orElse(type);
  }

  private static ArchRule arrows(List<List<String>> rows) {
    List<ArchRule> arrows = new ArrayList<>();
    for (int row = 0; row < rows.size(); row++) {
      for (String name : rows.get(row)) {
        List<String> forbidden = new ArrayList<>();
        rows.subList(0, row + 1).forEach(forbidden::addAll);
        forbidden.remove(name);
        if (forbidden.isEmpty()) {
          continue;
        }
        arrows.add(
            noClasses()
                .that()
                .resideInAPackage(packageOf(name))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packages(List.of(forbidden)))
                .allowEmptyShould(true));
      }
    }
    return CompositeArchRule.of(arrows);
  }

  /** Calls of, and references to, the methods of {@code owner} with one of these names. */
  private static DescribedPredicate<JavaAccess<?>> calls(
      String description, Class<?> owner, String... names) {
    Set<String> wanted = Set.of(names);
    return new DescribedPredicate<>(description) {
      @Override
      public boolean test(JavaAccess<?> access) {
        return isDeclaredIn(access, owner) && wanted.contains(access.getTarget().getName());
      }
    };
  }

  /** A call may name a subclass as its owner: {@code this.wait()} does. */
  private static boolean isDeclaredIn(JavaAccess<?> access, Class<?> owner) {
    JavaClass declaring =
        access
            .getTarget()
            .resolveMember()
            .map(member -> member.getOwner())
            .orElse(access.getTargetOwner());
    return declaring.isEquivalentTo(owner);
  }

  private static boolean isConstructorWithoutArguments(JavaAccess<?> access, String owner) {
    return access.getTargetOwner().getFullName().equals(owner)
        && access.getTarget().getName().equals("<init>")
        && parameters(access) == 0;
  }

  private static int parameters(JavaAccess<?> access) {
    return access.getTarget() instanceof CodeUnitAccessTarget target
        ? target.getRawParameterTypes().size()
        : -1;
  }

  private static String[] packages(List<List<String>> rows) {
    return rows.stream()
        .flatMap(List::stream)
        .map(ArchitectureTest::packageOf)
        .toArray(String[]::new);
  }

  private static String packageOf(String name) {
    return "io.parley." + name + "..";
  }
}
