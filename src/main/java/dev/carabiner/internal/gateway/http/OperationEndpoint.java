package dev.carabiner.internal.gateway.http;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.JsonText;
import dev.carabiner.internal.gateway.StrictJson;
import dev.carabiner.internal.gateway.WebSocketOnlyCheck;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the path, query and body of a request into the arguments of an operation.
 *
 * @param path such as {@code /v1/locks/{lock}}
 * @param query the allowed parameters, each with the name of its argument
 * @param body whether the other arguments come in the body
 * @param schema of the arguments, wherever they come from
 */
record OperationEndpoint(
        Op op, HttpMethod method, String path, Map<String, String> query, Body body, RequestSchema schema) {
    private static final Pattern INTEGER = Pattern.compile("(-?[0-9]{1,30})(?:\\.0{1,30})?");

    /**
     * These operations skip the schema validator, because their own checks refuse the same values
     * at a fraction of the cost. The validator runs only after a failure, to word the error.
     */
    private static final Set<Op> FREQUENT = EnumSet.of(Op.LOCK_ACQUIRE, Op.LOCK_RENEW, Op.LOCK_RELEASE);

    /** How an operation can fail before it has accepted its arguments. */
    private static final Set<ErrorCode> BEFORE_READING =
            EnumSet.of(ErrorCode.BAD_REQUEST, ErrorCode.FORBIDDEN, ErrorCode.UNAVAILABLE);

    enum Body {
        ARGUMENTS,
        NONE
    }

    OperationEndpoint {
        query = Map.copyOf(query);
    }

    /**
     * Collects the arguments and validates them against the contract.
     *
     * @throws OperationFailure {@code bad_request}
     */
    JsonObject arguments(Map<String, String> names, Map<String, String> given, Buffer bytes) {
        JsonObject args = fromBody(bytes);
        given.forEach((name, value) -> {
            String argument = argument(name);
            args.put(argument, typed(argument, value));
        });
        names.forEach((name, value) -> {
            if (args.containsKey(name)) {
                throw BadRequests.because(name, "given twice", "in the path only");
            }
            args.put(name, value);
        });
        WebSocketOnlyCheck.refuse(op.label(), args);
        // The schema refuses the names "." and "..", which a router may resolve as path steps.
        if (FREQUENT.contains(op) && !names.containsValue(".") && !names.containsValue("..")) {
            schema.checkNames(args);
        } else {
            schema.check(args);
        }
        return args;
    }

    /**
     * Returns a function that replaces a failure by the schema's error, if the schema has one. It
     * parses the request again, because a wait must not retain the tree of its metadata.
     */
    UnaryOperator<Throwable> explainer(Map<String, String> names, Map<String, String> given, Buffer bytes) {
        if (!FREQUENT.contains(op)) {
            return UnaryOperator.identity();
        }
        return cause -> cause instanceof OperationFailure failure && BEFORE_READING.contains(failure.code())
                ? schema.findViolation(arguments(names, given, bytes))
                        .map(Throwable.class::cast)
                        .orElse(cause)
                : cause;
    }

    private JsonObject fromBody(Buffer bytes) {
        if (bytes.length() == 0) {
            return new JsonObject();
        }
        if (body == Body.NONE) {
            throw BadRequests.because("body", bytes.length() + " bytes", "none");
        }
        return JsonText.body(bytes, op == Op.ENTITY_REQUEST ? StrictJson.ANY : StrictJson.SMALL);
    }

    private String argument(String parameter) {
        String argument = query.get(parameter);
        if (argument == null) {
            String known = query.isEmpty()
                    ? "none"
                    : "one of "
                            + String.join(", ", query.keySet().stream().sorted().toList());
            throw BadRequests.unknown(parameter, "query parameter", known);
        }
        return argument;
    }

    private Object typed(String argument, String value) {
        if (schema.isList(argument)) {
            JsonArray numbers = new JsonArray();
            for (String number : value.split(",", -1)) {
                numbers.add(number(number));
            }
            return numbers;
        }
        return schema.isInteger(argument) ? number(value) : value;
    }

    private static Object number(String value) {
        Matcher integer = INTEGER.matcher(value);
        if (!integer.matches()) {
            return value; // Text that is not an integer stays text; the contract refuses it and says what was expected.
        }
        BigInteger number = new BigInteger(integer.group(1));
        return number.bitLength() < Long.SIZE ? (Object) number.longValueExact() : number;
    }
}
