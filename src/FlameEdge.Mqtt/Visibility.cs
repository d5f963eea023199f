using System.Runtime.CompilerServices;

// Programs read and show broker addresses.
[assembly: InternalsVisibleTo("FlameEdge")]
[assembly: InternalsVisibleTo("flame-edge-agent")]
[assembly: InternalsVisibleTo("flame-edge-view")]
[assembly: InternalsVisibleTo("flame-edge")]

// Tests use the control connection as a hostile client would.
[assembly: InternalsVisibleTo("FlameEdge.Mqtt.Tests")]
[assembly: InternalsVisibleTo("FlameEdge.Fuzzing")]

// docs/reference is generated from the message types in the code.
[assembly: InternalsVisibleTo("FlameEdge.Reference.Tests")]
