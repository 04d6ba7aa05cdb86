/**
 * Long runs on real members, which only {@code -Dit.test} starts. Those with a harness of their own
 * are in {@code live} and {@code crowd}.
 */
package dev.carabiner.campaigns;
