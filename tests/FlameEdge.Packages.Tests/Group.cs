// These tests need the packages, and most of them start the compiler.
[assembly: Trait("group", "all")]
