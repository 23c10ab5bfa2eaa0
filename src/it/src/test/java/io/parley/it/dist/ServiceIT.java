package io.parley.it.dist;

import static io.parley.it.dist.DistributionIT.assertHas;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.Machine;
import io.parley.it.Tier;
import io.parley.it.dist.Host.Job;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the manual on four machines, which are network namespaces. The test stands in for
 * systemd.
 */
@Tag(Tier.FULL)
@Timeout(value = 50, unit = TimeUnit.MINUTES)
class ServiceIT {
  private static final String SHELL =
      """
      export INSTALL_ROOT=$PWD PARLEY_DATA="$PWD/my data"
      unit=etc/systemd/system/parley.service
      # Like the real one, it keeps only the variables that it is asked to keep.
      sudo() {
        kept=
        case $1 in --preserve-env=*) kept=$(echo "${1#*=}" | tr , ' '); shift ;; esac
        for name in INSTALL_ROOT $kept; do set -- "$name=$(printenv "$name")" "$@"; done
        env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin SUDO_USER=daemon "$@"
      }
      user='setpriv --reuid=daemon --regid=daemon --clear-groups'
      """;
  private static final String CERTIFY =
      "$user openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -addext subjectAltName=IP:192.0.2.14 -keyout key.pem -out chain.pem";

  @TempDir Path folder;
  private final String network = "parley" + ProcessHandle.current().pid() + "-";
  private Host host;

  @Test
  void threeMachinesFormAClusterAndALinkedTrialBecomesAService() throws Exception {
    Machine.assumeRootOnLinux();
    host = new Host(folder);
    try {
      host.run(
          """
          mkdir parley; tar -C parley --strip-components=1 -xf "$2"
          ip netns add ${1}0; ip -n ${1}0 link add lan up type bridge
          for n in 1 2 3 4; do
            ip netns add $1$n
            ip -n ${1}0 link add port$n up master lan type veth peer name eth0 netns $1$n
            printf '%s\\n' "address add 192.0.2.1$n/24 dev eth0" 'link set eth0 up' 'link set lo up' | ip -n $1$n -batch -
            mkdir -p "$n/my data"; ln -s ../parley/bin $n
            echo parley.run.jvm=-XX:TieredStopAtLevel=1 > "$n/my data/parley.properties"; chown -R daemon $n
          done
          """,
          network, DistributionIT.archive(host));
      formCluster();
      installShop();
    } finally {
      host.close();
      host.run("for n in 0 1 2 3 4; do ip netns delete $1$n || :; done", network);
    }
  }

  private void formCluster() throws Exception {
    run(1, manual("install --address 192.0.2.11"));
    Job first = service(1).ready();
    run(
        1,
        "bin/parley sites templates define shop --up sales; $user bin/parley sites define berlin --template shop -o ../4/berlin.token");
    run(1, "$user " + manual("invite n2") + "\n$user " + manual("invite n3"));
    first.stop();
    service(1).ready();
    for (int n : List.of(2, 3)) {
      run(n, ("mv ../1/n2.join .; " + manual("--join")).replace("n2", "n" + n));
      service(n).ready();
    }
    await(1, "bin/parley status | grep -cE 'n[23] +ready'", "2");
    assertHas(
        "401",
        run(
            4,
            "cp -p ../1/my*/tls/ca.pem .; curl -si --noproxy '*' --cacert ca.pem https://192.0.2.13:8443/parley/api/v1/status"));
  }

  private void installShop() throws Exception {
    Job trial = on(4, "exec $user " + manual("--link")).ready();
    String key =
        run(4, "echo '{\"item\":\"tea\"}' | bin/parley append sales > said; cat my*/n1.key");
    run(4, "echo phrase | $user tee backup-passphrase");
    String install = manual("--backup").replace("/mnt/usb", "$PWD").replace("~/", "$PWD/");
    assertHas("already running", on(4, install).expect(1));
    trial.stop();
    run(
        4,
        CERTIFY
            + "; "
            + install
            + "\n"
            + manual("--certificate").replace("shop.example.org", "192.0.2.14"));
    service(4).ready();
    assertEquals(key, run(4, "cat my*/n1.key"));
    await(3, "bin/parley tail sales", "tea");

    String till =
        "bin/parley tail sales --url https://192.0.2.14 --cacert ../4/chain.pem -u admin --password-file ../4/my*/admin-password";
    run(4, "$user openssl genrsa -out key.pem");
    await(4, "bin/parley status", "has another key");
    assertHas("tea", run(2, till));
    run(4, CERTIFY);
    await(2, till, "tea");
    run(
        4,
        "openssl x509 -in chain.pem -signkey key.pem -days 0 > expired; cat expired > chain.pem");
    await(4, "bin/parley status", "is valid only until");
  }

  private Job service(int machine) throws Exception {
    assertEquals("", run(machine, "systemd-analyze verify --recursive-errors=no $unit"));
    return on(
        machine,
        """
        ! grep -q CAP_NET_BIND $unit || user="$user --inh-caps=+net_bind_service --ambient-caps=+net_bind_service"
        eval "exec $user env -i PATH=/usr/bin:/bin $(sed -nE 's, SERVICE_READY.*,,; s/^(Environment|ExecStart)=//p' $unit | tr '\\n' ' ')"
        """);
  }

  private String manual(String part) throws Exception {
    return host.run(
        "grep -m 1 \"^    .*parley-server.* $1\" parley/src/docs/guides/installation.md", part);
  }

  private void await(int machine, String script, String wanted) throws Exception {
    eventually(wanted, () -> assertHas(wanted, run(machine, script)));
  }

  private String run(int machine, String script) throws Exception {
    return on(machine, script).expect(0);
  }

  private Job on(int machine, String script) throws Exception {
    return host.start(
        "cd $2; exec ip netns exec $1$2 sh -euc \"$3\"", network, machine, SHELL + script);
  }
}
