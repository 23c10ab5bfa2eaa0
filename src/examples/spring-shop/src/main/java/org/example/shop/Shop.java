package org.example.shop;

import io.parley.client.Parley;
import io.parley.client.Register;
import io.parley.client.Stored;
import jakarta.servlet.http.HttpSession;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ResponseStatusException;

/** Spring Security's login and the {@link HttpSession} are in Parley without any code. */
@Controller
class Shop {
  private static final int CHANGES_A_MINUTE = 60;

  private final Parley parley;
  private final Prices prices;
  private final FindByIndexNameSessionRepository<?> sessions;
  private final Register<Boolean> sale;

  public record Line(String item, int quantity, int cents) {}

  Shop(Parley parley, Prices prices, FindByIndexNameSessionRepository<?> sessions) {
    this.parley = parley;
    this.prices = prices;
    this.sessions = sessions;
    this.sale = parley.register("shop.sale", Boolean.class);
    parley.counters("shop.rate.").expireWhenIdle(Duration.ofMinutes(5));
  }

  /** Each item is a key, so both sides of a split keep theirs. */
  private Map<String, Integer> cart(Principal user) {
    return parley.map("shop.cart." + user.getName(), Integer.class).merging(Math::max).asMap();
  }

  @GetMapping("/")
  String show(Principal user, Model page) {
    boolean onSale = sale.get().map(Stored::value).orElse(false);
    List<Line> lines =
        cart(user).entrySet().stream()
            .map(one -> line(one.getKey(), one.getValue(), onSale))
            .toList();
    page.addAttribute("user", user.getName())
        .addAttribute("devices", sessions.findByPrincipalName(user.getName()).size())
        .addAttribute("sale", onSale)
        .addAttribute("cart", lines);
    return "shop";
  }

  private Line line(String item, int quantity, boolean onSale) {
    return new Line(item, quantity, quantity * prices.centsOf(item) / (onSale ? 2 : 1));
  }

  @PostMapping("/cart")
  String put(Principal user, String item, int quantity) {
    long minute = Instant.now().getEpochSecond() / 60;
    if (parley.counter("shop.rate." + user.getName() + "." + minute).add(1).intValue()
        > CHANGES_A_MINUTE) {
      throw new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS);
    }
    if (quantity > 0) {
      cart(user).put(item, Math.min(quantity, 99));
    } else {
      cart(user).remove(item);
    }
    return "redirect:/";
  }

  @PostMapping("/address")
  String address(HttpSession session, String address) {
    session.setAttribute("address", address);
    return "redirect:/";
  }

  @PostMapping("/note")
  String note(HttpSession session, String note) {
    session.setAttribute("note", note);
    return "redirect:/";
  }

  @PostMapping("/sale")
  String sale(boolean on) {
    sale.put(on);
    return "redirect:/";
  }
}
