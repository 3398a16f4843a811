// Run with: PROGRAM=/path/to/zabctl cargo test
// If your program has no --dump, remove that flag: the oracle also accepts the hash that it prints.
use std::process::{Command, Stdio};
use std::{env, error::Error, io::Write, net::IpAddr, path::Path};

/// REPLACE THIS to call your simulation directly. It returns the dump for one scenario's flags.
fn dump_of(flags: &[&str]) -> Vec<u8> {
    let command = env::var("PROGRAM").unwrap_or("./zabctl".into());
    let words: Vec<_> = match Path::new(&command).exists() {
        true => vec![command.as_str()],
        false => command.split_whitespace().collect(), // Such as "./clusterctl workload".
    };
    let mut program = Command::new(words.first().expect("PROGRAM is empty"));
    program.args(&words[1..]).stderr(Stdio::inherit());
    program.args(flags).arg("--dump");
    let output = program.output().expect("PROGRAM failed to start");
    let status = output.status;
    assert!(status.success(), "PROGRAM failed: {program:?}: {status}");
    output.stdout
}

fn text_of(response: ureq::http::Response<ureq::Body>) -> Result<String, ureq::Error> {
    let status = response.status().as_u16();
    let text = response.into_body().read_to_string()?;
    assert!(status == 200, "HTTP {status}\n{text}");
    Ok(text)
}

#[test]
fn published_suite() -> Result<(), Box<dyn Error>> {
    let oracle = env::var("ORACLE").unwrap_or("http://127.0.0.1:8787".into());
    let lab = env::var("LAB").unwrap_or("zab".into());
    let suite = format!("{oracle}/v1/labs/{lab}/suites/published");
    let mut config = ureq::Agent::config_builder().http_status_as_error(false);
    let uri: ureq::http::Uri = oracle.parse()?;
    let host = uri.host().unwrap_or_default().trim_matches(['[', ']']);
    if host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback()) {
        config = config.proxy(None); // A proxy can't reach this machine's loopback.
    }
    let client = config.max_redirects(0).build().new_agent();

    let boundary = "assay-4f1c9e7b02d6a835";
    let mut form = Vec::new();
    for line in text_of(client.get(format!("{suite}?format=text")).call()?)?.lines() {
        let [flags, _size, _hash, id] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("not a scenario: {line}");
        };
        let part = format!("form-data; name=\"{id}\"; filename=\"dump.bin\"");
        write!(form, "--{boundary}\r\nContent-Disposition: {part}\r\n\r\n")?;
        form.extend(dump_of(&flags.split_whitespace().collect::<Vec<_>>()));
        write!(form, "\r\n")?;
    }
    assert!(!form.is_empty(), "the oracle listed no scenarios");
    write!(form, "--{boundary}--\r\n")?;
    let request = client.post(format!("{suite}/verify?format=text"));
    let request = request.content_type(format!("multipart/form-data; boundary={boundary}"));
    print!("{}", text_of(request.send(&form)?)?);
    Ok(())
}
