package io.parley.run.dist;

import io.parley.run.RunFailure;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/** The systemd unit for a data folder, which {@code lib/install.sh} installs. */
final class ServiceUnit {
  private static final String DATABASE = "parley.db.url";

  private ServiceUnit() {}

  static String of(Path home, DataFolder data, Properties settings) throws IOException, RunFailure {
    Sandbox sandbox = new Sandbox(data.path(), Mounts.read());
    for (String name : List.of(DataFolder.BACKUP, "parley.archive.url", DATABASE)) {
      String value =
          settings
              .getProperty(name, "")
              .strip()
              .replaceFirst("^jdbc:h2:(?:file:)?(/[^;]*)/.*", "$1");
      String folder = value.startsWith("file:") ? URI.create(value).getPath() : value;
      if (!folder.startsWith("/")) {
        continue;
      }
      if (name.equals(DATABASE)) {
        sandbox.allow(Path.of(folder));
      } else {
        sandbox.follow(Path.of(folder));
      }
    }
    // A private /tmp would hide the files that the node has there.
    boolean usesTmp =
        Stream.concat(Stream.of(data.path()), settings.values().stream())
            .anyMatch(value -> value.toString().matches("(file:/*)?(/var)?/tmp/.*"));
    if (usesTmp) {
      sandbox.allow(Path.of("/tmp"));
    }
    boolean lowPort = Address.of(settings).filter(address -> address.port() < 1024).isPresent();
    String unit =
        Files.readString(home.resolve("lib/parley.service"))
            .replace("@USER@", System.getProperty("user.name"))
            .replace("@PROGRAM@", quoted(System.getProperty("service.program")))
            .replace("@JAVA@", quoted("JAVA_HOME=" + System.getProperty("service.java")))
            .replace("@ARGUMENT@", quoted(data.path()).replace("$", "$$"))
            .replace("@DATA@", quoted(data.path()))
            .replace("@SANDBOX@", sandbox.lines())
            .replace("@PRIVATE_TMP@", Boolean.toString(!usesTmp))
            .replace("@CAPABILITIES@", lowPort ? "CAP_NET_BIND_SERVICE" : "");
    // The rest of the sandbox is the same as for a server of the user's own.
    String other = Files.readString(home.resolve("server-config/systemd/parley-wildfly.service"));
    return unit
        + other
            .substring(other.indexOf("PrivateDevices="))
            .replaceAll("(?m)^(#|RemoveIPC|Capability|Ambient).*\n", "");
  }

  static String quoted(Object value) {
    return '"' + value.toString().replaceAll("[\"\\\\]", "\\\\$0").replace("%", "%%") + '"';
  }
}
