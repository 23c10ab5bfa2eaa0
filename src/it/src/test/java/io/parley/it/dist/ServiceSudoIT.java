package io.parley.it.dist;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the service through a real sudo, which drops the caller's variables. */
@NullMarked
@Tag(Tier.FULL)
class ServiceSudoIT {
  @TempDir Path folder;

  private void expect(String script, String... parts) throws Exception {
    String output = new TestMachine(folder).run(script);
    for (String part : parts) {
      assertTrue(output.contains(part), () -> "want " + part + " in: " + output);
    }
  }

  /** The manual's first command with this option. It listens on loopback here. */
  private static String manual(String option) throws Exception {
    return Files.readAllLines(Path.of("src/docs/guides/installation.md")).stream()
        .filter(line -> line.matches("    sudo .*parley-server install.* " + option + ".*"))
        .findFirst()
        .orElseThrow()
        .replaceAll("192\\.0\\.2\\.\\d+", "127.0.0.1");
  }

  @Test
  void aDroppedDataFolderIsNotReplacedByTheDefault() throws Exception {
    expect(
        """
        trial /srv/shop; trial /home/ann/parley-data
        ann "export PARLEY_DATA=/srv/shop; sudo JAVA_HOME=$here/jdk bin/parley-server install $PORTS" || echo "exit $?"
        test ! -e /home/ann/parley-data/parley.properties; test ! -e "$unit"
        """,
        "sudo drops PARLEY_DATA",
        "exit 2");
  }

  @Test
  void anUpgradeWithoutTheDataDiskGivesNoEmptyNode() throws Exception {
    expect(
        """
        plug /srv/disk data; install_service --data /srv/disk/parley
        umount /srv/disk
        install_service || test ! -e /srv/disk/parley
        """,
        "the service's data is not in /srv/disk/parley");
  }

  @Test
  void aDroppedJavaIsNamedAndAnUpgradeKeepsTheServicesJava() throws Exception {
    expect(
        """
        trial /home/ann/parley-data
        ann 'sudo bin/parley-server install' || :
        install_service
        ann 'sudo bin/parley-server install'
        grep -F "JAVA_HOME=$here/jdk" "$unit"
        """,
        "sudo drops your PATH and JAVA_HOME");
  }

  @Test
  void theManualsCommandInstallsTheTrial() throws Exception {
    expect(
        """
        trial /srv/shop; plug /mnt/usb stick
        echo phrase > /home/ann/backup-passphrase; echo secret > parley/n2.join
        ann 'export PARLEY_DATA=/srv/shop; %s '"$PORTS"
        test ! -e opt/parley-server/n2.join
        """
            .formatted(manual("--backup")),
        "for the user ann, with the data in /srv/shop");
  }

  @Test
  void theManualsCommandBeginsAClusterOnANewMachine() throws Exception {
    expect(
        "ann '%s '\"$PORTS\"".formatted(manual("--address 192.0.2.11")),
        "for the user ann, with new data in /home/ann/parley-data");
  }

  /** Like certbot, the renewal writes a key of root's, with the group and mode of the last one. */
  @Test
  void theManualsStepsLetTheServiceReadARenewedKey() throws Exception {
    String steps =
        Files.readAllLines(Path.of("src/docs/guides/installation.md")).stream()
            .dropWhile(line -> !line.startsWith("    live="))
            .takeWhile(line -> !line.isEmpty())
            .map(line -> line.replace("/etc/letsencrypt", "/srv/letsencrypt"))
            .collect(Collectors.joining("\n"));
    expect(
        """
        live=/srv/letsencrypt/live/shop.example.org archive=/srv/letsencrypt/archive/shop.example.org
        mkdir -p $live $archive; chmod 700 /srv/letsencrypt/*
        issue() {
          openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -keyout $archive/privkey$1.pem -out $archive/fullchain$1.pem 2> /dev/null
          for name in privkey fullchain; do ln -sf $archive/$name$1.pem $live/$name.pem; done
        }
        issue 1; trial /home/ann/parley-data; install_service
        ann 'set -e; %s'
        issue 2; chgrp --reference $archive/privkey1.pem $archive/privkey2.pem; chmod --reference $archive/privkey1.pem $archive/privkey2.pem
        start_service; in_service cat $live/privkey.pem $live/fullchain.pem > /dev/null
        """
            .formatted(steps),
        "Other machines call https://shop.example.org");
  }
}
