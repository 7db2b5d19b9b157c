package io.kvorum.e2e.alternative;

/** What {@code -Pparts} runs, with the plug-ins that the command line chooses. */
@Variant({})
final class ChosenPlugins extends EngineSuites {}
