package shop;

public record Order(String customer, long cents) {}
