package io.parley.it.dist;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.parley.Machine;
import io.parley.it.Tier;
import io.parley.it.dist.Host.Job;
import io.parley.it.guide.Tutorial;
import io.parley.it.server.Nodes;
import io.parley.it.server.Ports;
import io.parley.it.upgrade.ReleasedWar;
import io.parley.released.OneRelease;
import io.parley.released.Released;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses the distribution as a shop does. {@code -Dit.distribution=FILE} skips its build. */
@NullMarked
@ExtendWith(OneRelease.class)
@Tag(Tier.FULL)
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class DistributionIT {

  private static final Path CHECKOUT = Path.of("").toAbsolutePath();
  private static final String AT_HQ = "PARLEY_DATA=~/parley-tutorial parley ";
  private static final String BRIEF = "-XX:TieredStopAtLevel=1";

  @TempDir static Path folder;
  private static Host host;
  private static Path packed;
  private static int hqPort;

  @BeforeAll
  @Timeout(value = 35, unit = TimeUnit.MINUTES)
  static void startHeadquarters() throws Exception {
    host = new Host(folder);
    archive(host);
    unpack("read only");
    host.run("ln -s '../read only/bin/parley' '../read only/bin/parley-server' tools");
    hqPort = Ports.reserved(3);
    host.asUser("exec parley-server --data ~/parley-tutorial " + ports(hqPort)).ready();
  }

  /**
   * Puts the newest release's launcher, scripts and WAR into the folder {@code old}, with a
   * WildFly.
   */
  private static void checkOut() throws Exception {
    Released release = Released.newest();
    host.run(
        """
        rm -rf old
        mkdir old
        git -C "$1" archive "$2" src/run server-config | tar -C old -xf -
        cp "$3" old
        (cd old; "$JAVA_HOME/bin/jar" xf "$4"; mv wildfly-* wildfly; chmod +x wildfly/bin/*.sh)
        chmod -R u+w,go=rX old
        """,
        CHECKOUT,
        release.commit(),
        ReleasedWar.of(release),
        System.getProperty("it.wildfly.zip"));
  }

  @AfterAll
  static void stop() throws Exception {
    host.close();
    host.run("chmod -R u+w .");
  }

  /** The given distribution, or one that is built once for all tests of this JVM. */
  static Path archive(Host host) throws Exception {
    if (packed == null) {
      packed = findOrBuild(host).toAbsolutePath();
    }
    return packed;
  }

  private static Path findOrBuild(Host host) throws Exception {
    String given = System.getProperty("it.distribution");
    if (given != null) {
      return Path.of(given);
    }
    String name = "parley-" + System.getProperty("it.version") + ".tar.gz";
    // The shards of one commit share a build, because their sources never change.
    String shared = System.getProperty("it.distribution.cache");
    Path output = shared == null ? Nodes.folder() : Files.createDirectories(Path.of(shared));
    try (FileChannel lock = FileChannel.open(output.resolve("build.lock"), CREATE, WRITE)) {
      lock.lock();
      // The checksum arrives last, so an interrupted build does not count.
      if (shared == null || Files.notExists(output.resolve(name + ".sha256"))) {
        build(host, output.toAbsolutePath());
      }
    }
    return output.resolve(name);
  }

  /** Commits the files as they are now to a new repository, and builds a clone of that. */
  private static void build(Host host, Path output) throws Exception {
    host.run(
        """
        git init -q --bare origin
        (
          export GIT_DIR="$PWD/origin" GIT_WORK_TREE="$1"
          cd "$1"
          git add --all
          git -c user.name=Test -c user.email=test@example.org -c commit.gpgsign=false commit -qm Sources
        )
        git clone -q "file://$PWD/origin" clone
        cd clone
        "$2/bin/mvn" -B -Pdist package
        (cd target; shasum -a 256 -c parley-kafka.jar.sha256)
        mv target/*.tar.gz* "$3"
        cd ..
        rm -rf clone origin
        """,
        CHECKOUT,
        System.getProperty("it.maven.home"),
        output);
  }

  private static void unpack(String name) throws Exception {
    host.run(
        "mkdir \"$1\"; tar -C \"$1\" --strip-components=1 -xf \"$2\"; chmod -R a-w \"$1\"",
        name,
        packed);
  }

  static String ports(int first) {
    return "-Dparley.run.http.port=%s -Dparley.run.management.port=%s -Dparley.run.hazelcast.port=%s"
        .formatted(first, first + 1, first + 2);
  }

  private static String user(String script) throws Exception {
    return host.asUser(script).expect(0);
  }

  static void assertHas(String wanted, String text) {
    assertTrue(text.contains(wanted), () -> wanted + " in " + text);
  }

  @Test
  void theChecksumsCoverEveryFile() throws Exception {
    host.run("cd \"$1\"; shasum -a 256 -c \"$2.sha256\"", packed.getParent(), packed);
    assertEquals(
        host.run("find 'read only' -type f ! -name SHA256SUMS").lines().count(),
        host.run("cd 'read only'; shasum -a 256 -c SHA256SUMS")
            .lines()
            .filter(line -> line.endsWith(": OK"))
            .count());
  }

  @Test
  void itHasTheLicencesAndThePatchedModules() throws Exception {
    String licences = host.run("find 'read only/licenses' -type f");
    for (String part :
        List.of(
            "wildfly/licenses.html",
            "hazelcast",
            "bcprov",
            "bom.json",
            "command/THIRD-PARTY.txt")) {
      assertHas(part, licences);
    }
    String modules =
        host.run(
            "find 'read only/wildfly/modules' -name system -prune -o -name module.xml -exec cat {} +");
    assertHas("parsson-", modules);
    host.run("ls 'read only/lib/wildfly-lib'").lines().forEach(jar -> assertHas(jar, modules));
    String bom = Files.readString(folder.resolve("read only/bom.json"));
    host.run("cd 'read only'; find * -name '*.[jw]ar'").lines().forEach(jar -> assertHas(jar, bom));
    assertHas("pkg:maven/com.hazelcast/hazelcast@", bom);
    assertFalse(bom.contains("kafka"), "the Kafka program is a download of its own");
    assertEquals(2, bom.split("/undertow-core@", -1).length, "only the patched Undertow");
    assertEquals("", host.run("find 'read only' -name 'artemis*.jar' -o -name 'cxf*.jar'"));
    String cli = "'read only/wildfly/bin/jboss-cli.sh' -c --controller=127.0.0.1:" + (hqPort + 1);
    assertHas("parley.war", user(cli + " deployment-info"));
  }

  @Test
  void aNodeStartsOnAFullDiskAndNamesIt() throws Exception {
    Machine.assumeRootOnLinux();
    String script =
        """
        mkdir small; mount -t tmpfs -o size=100m none small; mkfifo started
        export PARLEY_DATA=$PWD/small/data
        trap 'kill $! 2> /dev/null || :' EXIT
        for item in tea cake; do
          tools/parley-server "$@" > started &
          grep -q Ctrl-C started
          printf 'item\\n%s\\n' $item > $item.csv
          tools/parley append sales $item.csv --separator comma --retry 0s || tools/parley tail sales
          kill $!; wait
          cat /dev/zero >> small/filler || :
        done
        """;
    String output = host.run("unshare -m sh -ec \"$1\" sh " + ports(Ports.reserved(3)), script);
    assertHas("The database's disk is full", output);
    assertHas("{\"item\":\"tea\"}", output);
  }

  @Test
  void theMeteringTutorialFinishes() throws Exception {
    Path home = folder.resolve("read only");
    Tutorial.followInDistribution(
        home.resolve("src/docs/billing/usage-metering.md"), home, host.environment());
  }

  @Test
  void aStartThatCannotWorkSaysWhy() throws Exception {
    assertHas(
        "already running",
        host.asUser("parley-server --data ~/parley-tutorial " + ports(hqPort)).expect(1));
    assertHas(
        hqPort + " (HTTP of n1) is taken",
        host.asUser("parley-server --data ~/second " + ports(hqPort)).expect(1));
    String typo = "parley-server --data ~/second -Dparley.kep=5 " + ports(Ports.reserved(3));
    assertHas("error: settings: got [parley.kep]", host.asUser(typo).expect(1));
    assertEquals(
        1, host.asUser("PARLEY_KEP=5 parley-server --data ~/second").expect(1).lines().count());
    assertHas("unknown option --prot", host.asUser("parley-server --prot 1").expect(1));
    assertHas("cannot find java", host.asUser("JAVA_HOME= parley-server").expect(2));
    host.run(
        "mkdir -p java8/bin; echo \"$1\" > java8/bin/java; chmod +x java8/bin/java",
        "#!/bin/sh\necho 'openjdk full version \"1.8.0_402-b06\"' >&2");
    assertHas("needs Java 25", host.asUser("JAVA_HOME=java8 parley-server").expect(2));
  }

  @Test
  void theLocalPasswordGoesToNoOtherUrl() throws Exception {
    user(AT_HQ + "policy -o ~/hq.policy");
    Set<Boolean> logins = ConcurrentHashMap.newKeySet();
    HttpServer other =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    other.createContext(
        "/",
        call -> {
          logins.add(call.getRequestHeaders().containsKey("Authorization"));
          call.sendResponseHeaders(401, -1);
          call.close();
        });
    other.start();
    try {
      for (String command :
          List.of(
              AT_HQ + "status --url $1",
              AT_HQ + "status --url=$1",
              "PARLEY_URL=$1 " + AT_HQ + "status",
              AT_HQ + "recompute $1 usage 2026-01 --policy ~/hq.policy")) {
        logins.clear();
        host.asUser(command, "http://127.0.0.1:" + other.getAddress().getPort()).expect(3);
        assertEquals(Set.of(false), logins, command);
      }
      String loaded = ". ~/parley-tutorial/env; unset -f parley; " + AT_HQ + "status --url $1";
      assertHas(
          "needs --password-file",
          host.asUser(loaded, "http://127.0.0.1:" + other.getAddress().getPort()).expect(2));
    } finally {
      other.stop(0);
    }
  }

  @Test
  void aReleasedLocalClusterBecomesAShopThatOutlivesItsDistribution() throws Exception {
    checkOut();
    String ports = ports(Ports.reserved(3));
    Job released = startReleasedLauncher(ports);
    String command = "PARLEY_DATA=old/cluster tools/parley ";
    host.run("echo '{\"item\":\"tea\"}' | " + command + "append sales");
    released.stop();
    String key = Files.readString(folder.resolve("old/cluster/n1.key"));
    host.run("mv old/cluster 'my home/parley-data'");
    host.giveHomeToUser();

    user(AT_HQ + "sites templates define shop --up sales");
    user(AT_HQ + "sites define berlin --template shop -o ~/token");
    unpack("replaced");
    String options = ports + " -Dparley.run.jvm=" + BRIEF;
    Job shop =
        host.asUser(
                "exec replaced/bin/parley-server --link $1 --token-file ~/token " + options,
                "http://127.0.0.1:" + hqPort + "/parley")
            .ready();
    assertHas("tea", user("parley tail sales"));
    eventually("the old sale at HQ", () -> assertHas("tea", user(AT_HQ + "tail sales")));
    shop.stop();
    assertHas("stopped in", user("tail -n 5 ~/parley-data/n1/log/server.log"));
    String deployments = "~/parley-data/n1/server/deployments/";
    user("echo broken > " + deployments + "own.war");

    host.run("chmod -R u+w replaced; rm -rf replaced 'my home/token'");
    user("printf '%s\\n' " + options.replace("-D", "") + " >> ~/parley-data/parley.properties");
    shop = host.asUser("exec parley-server").ready();
    assertHas("broken", user("cat " + deployments + "own.war"));
    user("echo '{\"item\":\"cake\"}' | parley append sales");
    String sales =
        eventually(
            "the new sale at HQ", () -> user(AT_HQ + "tail sales"), text -> text.contains("cake"));
    assertEquals(1, sales.lines().filter(line -> line.contains("tea")).count(), sales);
    assertHas("Headquarters may still have", user("parley erase --check --wait"));
    assertEquals(key, Files.readString(folder.resolve("my home/parley-data/n1.key")));
    shop.stop();
  }

  /** Starts what the release's {@code mvn -Prun package} starts. */
  private static Job startReleasedLauncher(String ports) throws Exception {
    return host.start(
            """
            cd old
            "$JAVA_HOME/bin/jar" xf parley.war WEB-INF
            libraries="WEB-INF/classes:WEB-INF/lib/*:$1"
            "$JAVA_HOME/bin/javac" -proc:none -cp "$libraries" -d classes $(find src -name '*.java')
            export JDK_JAVA_OPTIONS=$3
            exec "$JAVA_HOME/bin/java" -cp "classes:$libraries" -Dparley.run.nodes=1 $2 io.parley.run.Cluster \\
              "$PWD/wildfly" server-config/wildfly parley.war "$PWD/cluster"
            """,
            System.getProperty("java.class.path"),
            ports,
            BRIEF)
        .ready();
  }

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withDistribution")
  void aReleasedDataFolderOpensWithEverythingInIt(Released release) throws Exception {
    new SampleFolder(host, release).assertOpensWhole();
  }

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withContinuousBackup")
  void aReleasedBackupRestoresItsDataFolder(Released release) throws Exception {
    new SampleFolder(host, release).assertRestoresWhole();
  }

  @Test
  void theInstallerUpgradesAReleasedNode() throws Exception {
    Machine.assumeRootOnLinux();
    int port = Ports.reserved(3);
    host.run("rm -rf opt node");
    checkOut();
    unpack("opt");
    host.run(
        """
        sed "s|/var/lib/parley|$PWD/node|; /^PARLEY_CLUSTER/d; /^PARLEY_HAZELCAST/d" old/server-config/parley.env > parley.env
        printf '%s\\n' "JAVA_HOME='$JAVA_HOME'" HTTP_PORT=$1 ADMIN_PORT=$(($1 + 1)) PARLEY_HAZELCAST_PORT=$(($1 + 2)) >> parley.env
        chgrp "$(id -g nobody)" parley.env
        chmod 640 parley.env
        JDK_JAVA_OPTIONS=$2 sh old/server-config/wildfly/install.sh old/wildfly old/parley.war opt/lib parley.env node nobody
        """,
        port, BRIEF);
    String login =
        " -u admin --password-file node/data/server/parley-admin-password --url http://127.0.0.1:"
            + port;
    Job node = startInstalled("old", login);
    user("echo '{\"item\":\"rice\"}' | parley append sales" + login);
    node.stop();

    host.run(
        "JDK_JAVA_OPTIONS=$1 opt/server-config/wildfly/install.sh parley.env node nobody", BRIEF);
    node = startInstalled("opt", login);
    assertHas("rice", user("parley tail sales" + login));
    assertEquals(
        -1,
        Files.mismatch(
            folder.resolve("opt/lib/parley.war"), folder.resolve("node/server/parley.war")));
    node.stop();
  }

  /** Starts the node as the systemd unit does. */
  private static Job startInstalled(String home, String login) throws Exception {
    Path log = folder.resolve("node/log/server.log");
    Files.deleteIfExists(log);
    Job node =
        host.asUser(
            """
            set -a
            . ./parley.env
            PARLEY_TLOG_KEY_FILE=$PWD/node/key/signing.key
            RUN_CONF=$PWD/node/server/configuration/standalone.conf
            LAUNCH_JBOSS_IN_BACKGROUND=1 JDK_JAVA_OPTIONS=$2
            exec "$1/wildfly/bin/standalone.sh" --read-only-server-config=standalone.xml "-Djboss.server.base.dir=$PWD/node/server"
            """,
            home,
            BRIEF);
    // WildFly logs these codes when it has started without errors, and with them.
    eventually(
        "the start",
        () -> Files.exists(log) ? Files.readString(log) : "",
        text ->
            text.contains("WFLYSRV0025")
                || text.contains("WFLYSRV0026")
                || !node.process().isAlive());
    assertTrue(node.process().isAlive(), node.output());
    assertHas("WFLYSRV0025", Files.readString(log));
    eventually("the login", () -> user("parley status" + login));
    return node;
  }
}
