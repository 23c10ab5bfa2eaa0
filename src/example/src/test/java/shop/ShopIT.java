package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.Parley;
import io.parley.client.Watch;
import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import java.io.File;
import java.math.BigInteger;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs inside the shop, on a WildFly that also has a node. */
@ExtendWith(ArquillianExtension.class)
public class ShopIT {
  @Inject private Orders orders;
  @Inject private OrderTable table;
  @Inject private Parley parley;

  @Deployment(name = "parley", order = 1, testable = false)
  public static WebArchive node() {
    File war = new File(System.getProperty("parley.home"), "lib/parley.war");
    return ShrinkWrap.createFromZipFile(WebArchive.class, war);
  }

  @Deployment(order = 2)
  public static WebArchive shop() {
    return ShrinkWrap.createFromZipFile(WebArchive.class, new File("target/shop.war"));
  }

  @Test
  public void onlyACommittedOrderCounts() throws Exception {
    BlockingQueue<BigInteger> revenue = new LinkedBlockingQueue<>();
    try (Watch watch = parley.counter("shop.revenue").watch(revenue::add)) {
      long before = revenue.poll(2, TimeUnit.MINUTES).longValue();

      assertThrows(BadRequestException.class, () -> orders.place(new Order("ann", -5)));
      orders.place(new Order("ann", 19));

      assertEquals(BigInteger.valueOf(before + 19), revenue.poll(2, TimeUnit.MINUTES));
      assertEquals(before + 19, table.sum());
    }
  }
}
