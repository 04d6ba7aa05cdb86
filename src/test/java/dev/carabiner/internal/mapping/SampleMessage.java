package dev.carabiner.internal.mapping;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Messages with every type that can be carried. */
public sealed interface SampleMessage {
    JsonMapping<SampleMessage> MAPPING = JsonMapping.of("message", SampleMessage.class);

    record Deposit(long amount, Optional<String> note) implements SampleMessage {
        public Deposit {
            if (amount < 0) {
                throw new IllegalArgumentException("a negative amount");
            }
        }
    }

    record Batch(List<SampleMessage> all, Map<String, BigDecimal> fees) implements SampleMessage {}

    record Plain(int count, UUID id, boolean urgent, double weight, Instant at, DayOfWeek day)
            implements SampleMessage {}

    @SuppressWarnings("ArrayRecordComponent")
    record Bytes(byte[] value) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Bytes bytes && Arrays.equals(value, bytes.value);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(value);
        }
    }

    record Rich(LocalDate day, OffsetDateTime at, Duration took, Set<Long> ids, Bytes bytes) implements SampleMessage {}

    record Ping() implements SampleMessage {}

    static SampleMessage any(Random random, int depth) {
        return switch (random.nextInt(depth > 0 ? 5 : 4)) {
            case 0 ->
                new Deposit(random.nextLong() >>> 1, Optional.of(text(random)).filter(any -> random.nextBoolean()));
            case 1 ->
                new Plain(
                        random.nextInt(),
                        new UUID(random.nextLong(), random.nextLong()),
                        random.nextBoolean(),
                        random.nextGaussian() * Math.pow(10, random.nextInt(-300, 300)),
                        Instant.ofEpochSecond(random.nextLong(-1L << 50, 1L << 50), random.nextInt(1_000_000_000)),
                        DayOfWeek.of(1 + random.nextInt(7)));
            case 2 -> new Ping();
            case 3 ->
                new Rich(
                        LocalDate.ofEpochDay(random.nextInt()),
                        Instant.ofEpochMilli(random.nextLong() >> 10)
                                .atOffset(ZoneOffset.ofTotalSeconds(900 * random.nextInt(-72, 73))),
                        Duration.ofNanos(random.nextLong()),
                        random.longs(random.nextInt(4))
                                .mapToObj(bits -> bits >> random.nextInt(20))
                                .collect(Collectors.toSet()),
                        new Bytes(new BigInteger(random.nextInt(99), random).toByteArray()));
            default ->
                new Batch(
                        Stream.generate(() -> any(random, depth - 1))
                                .limit(random.nextInt(4))
                                .toList(),
                        Map.of(text(random), BigDecimal.valueOf(random.nextLong(), random.nextInt(-1_000, 1_000))));
        };
    }

    private static String text(Random random) {
        int[] points = random.ints(random.nextInt(6), 0, random.nextBoolean() ? 128 : Character.MAX_CODE_POINT)
                .filter(point -> Character.getType(point) != Character.SURROGATE)
                .toArray();
        return new String(points, 0, points.length);
    }
}
