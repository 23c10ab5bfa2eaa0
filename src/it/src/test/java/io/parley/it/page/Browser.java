package io.parley.it.page;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** Starts a headless Chromium. */
public final class Browser {
  private static final String DRIVER = "chromedriver";

  private Browser() {}

  /**
   * Starts a fresh browser that resolves names through {@code names} and reaches loopback directly.
   * The caller must quit it. Skips the test if this machine has no driver.
   */
  public static ChromeDriver start(NameProxy names) {
    Optional<Path> driver =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .map(folder -> Path.of(folder, DRIVER))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(
        driver.isPresent(),
        "no " + DRIVER + " on the path; Debian has it in chromium-driver, with chromium");
    ChromeOptions options = new ChromeOptions();
    options.addArguments(
        "--headless=new",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--disable-quic",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--no-first-run",
        "--proxy-server=socks5://127.0.0.1:" + names.port(),
        // Otherwise the browser itself blocks access to this machine. Not all browsers do.
        "--disable-features=LocalNetworkAccessChecks");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    return new ChromeDriver(
        new ChromeDriverService.Builder()
            .usingDriverExecutable(driver.get().toFile())
            .usingAnyFreePort()
            .build(),
        options);
  }
}
