package io.coordination.spring.autoconfigure;

/**
 * The name of a store and the location of its locks, as shown in endpoints and logs. Defined by the configuration class
 * that sets up the store.
 */
record StoreDescription(String name, String scope) {}
