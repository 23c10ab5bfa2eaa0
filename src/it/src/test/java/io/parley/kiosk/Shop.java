package io.parley.kiosk;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The shop's address is {@code /kiosk/shop}. */
@ApplicationPath("/shop")
public class Shop extends Application {}
