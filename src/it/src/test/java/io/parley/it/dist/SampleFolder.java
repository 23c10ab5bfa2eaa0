package io.parley.it.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.dist.Host.Job;
import io.parley.it.server.Ports;
import io.parley.released.Released;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** The data folder of a released distribution, and the files that its owner has beside it. */
@NullMarked
record SampleFolder(Host host, Released release) {
  static final String ARCHIVE = "distribution.tar.gz";
  private static final String KEPT_FILES =
      "admin-password database-password n1.key parley.properties";
  private static final String QUERIES =
      """
      {
        parley tail sales --raw
        parley totals sales --window month --by key --csv
        parley statement sales 2020-01 1 --csv
      }""";

  /** The distribution's commands must be on the user's path. */
  void record() throws Exception {
    run("mkdir data; echo 'grüne Äpfel' > passphrase");
    Job node = start("--backup data/backups --passphrase-file passphrase");
    run(
        """
        printf '%s\\n' id,who,day,qty 1,acme,2020-01-05,2 2,zeta,2020-01-06,3 3,acme,2020-02-01,4 > sales.csv
        parley append sales sales.csv --id-field id --key-field who
        echo '{"streams":["sales"],"time":"/day","period":"month","computed":{"amount":"qty * 2.50"},
          "values":{"total":{"sum":"amount"}}}' | parley views define sales
        parley close sales 2020-01
        parley correct sales --id 1 --set qty=7 --reason typo
        parley tokens create till --role writer --expires-in 3650d -o till.token
        parley policy -o policy
        """);
    run(QUERIES + " > printed");
    node.stop();
    // A start makes these large files anew. Unlike a zip, a tar keeps the secrets' modes.
    host.run(
        "cd \"my home/$1\"; rm -r data/n1/server data/n1/log data/*.jsa; tar -czf \"$2\" .",
        release,
        release.file(ARCHIVE).toAbsolutePath());
  }

  void assertOpensWhole() throws Exception {
    unpack();
    // A continuous backup goes on, and so changes its files.
    boolean continuous = Released.withContinuousBackup().contains(release);
    String kept = "cd data; cksum " + KEPT_FILES + (continuous ? "" : " backups/*");
    assertContinues(kept, run(kept));
  }

  /** The disk is lost, so the backup alone must bring back the data, settings and secrets. */
  void assertRestoresWhole() throws Exception {
    unpack();
    String kept = "cd data; cksum " + KEPT_FILES;
    String before = run(kept);
    run(
        """
        mv data/backups .
        rm -r data
        parley-server restore backups --passphrase-file passphrase
        mv backups data
        """);
    assertContinues(kept, before);
  }

  private void unpack() throws Exception {
    host.run(
        "rm -rf \"my home/$1\"; mkdir \"my home/$1\"; tar -C \"my home/$1\" -xpzf \"$2\"",
        release,
        release.file(ARCHIVE).toAbsolutePath());
    host.giveHomeToUser();
  }

  /** The script {@code kept} must still print what it has printed before. */
  private void assertContinues(String kept, String before) throws Exception {
    Job node = start("");
    run(QUERIES + " > today");
    assertEquals(run("cat printed"), run("cat today"));
    assertEquals(before, run(kept));
    // The old policy needs the old key. The supplement bills the old correction and the one new
    // row.
    String verdict =
        run(
            """
        echo 4,acme,2020-01-07,10 >> sales.csv
        PARLEY_TOKEN_FILE=till.token parley append sales sales.csv --id-field id --key-field who
        parley close sales 2020-01
        parley statement sales 2020-01 2 --key acme --entries --receipt acme.json
        parley verify acme.json --policy policy
        """);
    assertTrue(verdict.contains("total = 37.50") && verdict.contains("added up   yes"), verdict);
    node.stop();
  }

  private Job start(String options) throws Exception {
    return job("exec parley-server -Dparley.run.jvm=-XX:TieredStopAtLevel=1 "
            + options
            + " "
            + DistributionIT.ports(Ports.reserved(3)))
        .ready();
  }

  private String run(String script) throws Exception {
    return job(script).expect(0);
  }

  private Job job(String script) throws IOException {
    return host.asUser(
        "mkdir -p \"$HOME/$1\"; cd \"$HOME/$1\"; export PARLEY_DATA=\"$PWD/data\"; " + script,
        release);
  }
}
