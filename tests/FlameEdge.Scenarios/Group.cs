// Every scenario has a broker. Those that also have the group "all" run only there.
[assembly: Trait("group", "broker")]
