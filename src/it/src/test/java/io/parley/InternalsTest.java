package io.parley;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.syntax.elements.ClassesShould;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Confines the code that a new version of a library, a server or the JDK can break. */
@AnalyzeClasses(packages = "io.parley", importOptions = ProductClasses.class)
class InternalsTest {
  private static final Pattern REFLECTION =
      Pattern.compile(
          "java\\.lang\\.(Class\\.(forName|get(Declared)?(Method|Field|Constructor)s?)"
              + "|reflect\\.\\w+\\.(invoke|newInstance|newProxyInstance|(tryS|s)etAccessible)"
              + "|invoke\\.MethodHandles\\.(lookup|privateLookupIn))\\(.*");

  @ArchTest
  static final ArchRule reflectionIsConfined =
      outside(
              "api.grizzly",
              "api.server",
              "client.cdi",
              "client.internal.PayaraHost",
              "client.internal.http.LocalTransport",
              "client.internal.json.ValueClass",
              "embedded.NodeLoader",
              "embedded.internal.OwnHibernate",
              "hazelcast.tls",
              "persistence.h2",
              "run",
              "stock",
              "timer.RecordTypes")
          .accessTargetWhere(
              DescribedPredicate.<JavaAccess<?>>describe(
                  "reflection",
                  access -> REFLECTION.matcher(access.getTarget().getFullName()).matches()));

  @ArchTest
  static final ArchRule hazelcastInternalsAreConfined =
      outside("hazelcast.tls", "hazelcast.Receiver")
          .dependOnClassesThat(
              resideInAPackage("com.hazelcast..")
                  .and(resideInAnyPackage("..internal..", "..impl..")));

  @ArchTest
  static final ArchRule librariesAreConfined =
      CompositeArchRule.of(confined("com.hazelcast", "hazelcast"))
          .and(confined("com.google.protobuf", "wire", "hazelcast", "app.site"))
          .and(
              noClasses()
                  .that()
                  .resideInAPackage("..http")
                  .should()
                  .dependOnClassesThat()
                  .resideInAPackage("com.google.protobuf.."))
          .and(confined("com.google.gson", "cli"))
          .and(confined("picocli", "cli"))
          .and(confined("io.parley.cli", "cli"))
          .and(confined("org.bouncycastle", "identity"))
          .and(confined("org.flywaydb", "persistence.schema"));

  private static ArchRule confined(String library, String... users) {
    return outside(users).dependOnClassesThat().resideInAPackage(library + "..");
  }

  /** Selects everything but these packages and classes of {@code io.parley}. */
  private static ClassesShould outside(String... names) {
    String any = String.join("|", Stream.of(names).map(Pattern::quote).toList());
    return noClasses().that().haveNameNotMatching("io\\.parley\\.(" + any + ")([.$].*)?").should();
  }
}
