package io.coordination.spring.autoconfigure;

/** How endpoints and logs name a store, and the place of its locks. The class that wires a store defines it. */
record StoreDescription(String name, String scope) {}
