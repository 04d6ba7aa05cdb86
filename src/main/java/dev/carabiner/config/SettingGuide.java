package dev.carabiner.config;

/**
 * The documentation of a setting. The texts are Markdown without line breaks.
 *
 * @param key the name in files, such as {@code http.port}
 * @param variable the environment variable that sets it
 * @param standard the default, in words if it depends on the host
 * @param bounds the unit and the accepted values
 * @param effect what the setting does
 * @param cost what a higher or lower value costs; empty if there is no cost
 */
public record SettingGuide(String key, String variable, String standard, String bounds, String effect, String cost) {}
